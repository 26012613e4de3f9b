package io.tidemark.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/**
 * Suppresses log lines that a library repeats: each message template of each logger is written only a few times per
 * minute. JRaft's routine errors become warnings. Configured in {@code conf/logback.xml}. Thread-safe.
 *
 * <p>Logback's own {@code DuplicateMessageFilter} ignores loggers and time: it would suppress a template after five
 * repetitions, including Tidemark's, until the process exits.
 */
public final class RepeatedLineFilter extends TurboFilter {

    static final int LINES_MAX = 5;
    static final long INTERVAL_NANOS = 60_000_000_000L;

    /** More templates than a library's loggers have. Beyond this, the oldest is evicted and its count restarts. */
    private static final int TEXTS_MAX = 256;

    /** What JRaft logs as an error when a leader is replaced at once, or a member does not respond yet. Both happen in a good start. */
    private static final Pattern ROUTINE = Pattern.compile(
            "Fail to (run ConfigurationChangeDone|add a (learner )?replicator|start replicator|init sending channel|check (replicator|install snapshot) connection)");

    private final LongSupplier nanoClock;
    private String loggers = "";

    /** By logger and text; guarded by itself. */
    private final Map<String, Repetition> repetitions = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Repetition> eldest) {
            return size() > TEXTS_MAX;
        }
    };

    /** Creates the filter; called by logback. */
    public RepeatedLineFilter() {
        this(System::nanoTime);
    }

    RepeatedLineFilter(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Sets the name prefix of the loggers to filter; other loggers are unaffected. Called by logback. */
    public void setLoggers(String prefix) {
        loggers = prefix;
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String text,
            Object @Nullable [] values,
            @Nullable Throwable thrown) {
        // A null text means that the caller is only checking whether the level is enabled.
        if (text == null
                || loggers.isEmpty()
                || !logger.getName().startsWith(loggers)
                || !level.isGreaterOrEqual(logger.getEffectiveLevel())) {
            return FilterReply.NEUTRAL;
        }
        synchronized (repetitions) {
            if (!repetitions
                    .computeIfAbsent(logger.getName() + ' ' + text, key -> new Repetition(nanoClock.getAsLong()))
                    .admits(nanoClock.getAsLong())) {
                return FilterReply.DENY;
            }
        }
        if (level.equals(Level.ERROR) && thrown == null && ROUTINE.matcher(text).lookingAt()) {
            logger.getLoggerContext().getLogger("jraft").warn(text, values);
            return FilterReply.DENY;
        }
        return FilterReply.NEUTRAL;
    }

    /** The number of lines with one template in the current interval. */
    private static final class Repetition {

        private long beganNanos;
        private int lines;

        Repetition(long beganNanos) {
            this.beganNanos = beganNanos;
        }

        boolean admits(long nowNanos) {
            if (nowNanos - beganNanos >= INTERVAL_NANOS) {
                beganNanos = nowNanos;
                lines = 0;
            }
            if (lines == LINES_MAX) {
                return false;
            }
            lines++;
            return true;
        }
    }
}
