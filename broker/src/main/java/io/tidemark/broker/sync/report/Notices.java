package io.tidemark.broker.sync.report;

import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.wire.RejectedException;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.AbstractMap;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes {@link Notice}s to the broker's log at once, and to Tidemark when it is reachable. Thread-safe. */
public final class Notices {
    /** How often a lasting condition is reported again. */
    private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final int TEXT_LENGTH_MAX = 1_000;
    private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]");

    private final PluginLog logger;
    private final LongSupplier nanoClock;
    private final Map<Notice, Long> raisedNanos = new EnumMap<>(Notice.class);
    /** The texts that Tidemark does not have yet, oldest first. */
    private final Map<Notice, String> unsent = new LinkedHashMap<>();

    /** The observation that Tidemark's history does not have yet. Only for the thread {@code tidemark-sync}. */
    private @Nullable String unsentObservation;

    private volatile String latest = "none";

    public Notices(PluginLog logger, LongSupplier nanoClock) {
        this.logger = logger;
        this.nanoClock = nanoClock;
    }

    /**
     * Raises a notice, unless that kind was raised recently.
     *
     * @param details facts as {@code key=value}
     */
    public void raise(Notice notice, String details) {
        String text = notice.text + " (" + details + ")";
        synchronized (this) {
            long now = nanoClock.getAsLong();
            Long before = raisedNanos.get(notice);
            if (before != null && now - before < REPEAT_NANOS) {
                return;
            }
            raisedNanos.put(notice, now);
            String printable = UNPRINTABLE.matcher(text).replaceAll("?");
            unsent.put(notice, printable.substring(0, Math.min(printable.length(), TEXT_LENGTH_MAX)));
            latest = notice.kind();
        }
        logger.warn("notice=" + notice.kind() + ": " + text);
    }

    /** Returns the kind of this process's latest notice, or "none". */
    public String latest() {
        return latest;
    }

    /** Logs an {@code Observation}, and schedules it for Tidemark's history. It raises no alert. */
    public void observed(String text) {
        logger.info("observed: " + text);
        unsentObservation = text;
    }

    public synchronized boolean hasUnsent() {
        return !unsent.isEmpty();
    }

    /** Sends what Tidemark does not have yet. */
    public void send(Tidemark tidemark) throws IOException {
        for (Map.Entry<Notice, String> notice = oldest(); notice != null; notice = oldest()) {
            send(tidemark, notice.getKey().kind(), notice.getValue(), false);
            synchronized (this) {
                unsent.remove(notice.getKey());
            }
        }
        if (unsentObservation != null) {
            send(tidemark, "observed", unsentObservation, true);
            unsentObservation = null;
        }
    }

    private void send(Tidemark tidemark, String kind, String text, boolean informational) throws IOException {
        try {
            tidemark.note(kind, text, informational);
        } catch (RejectedException e) {
            if (e.isTransient()) {
                throw e;
            }
            logger.info("the notice " + kind + " is only in this log: " + e.getMessage());
        }
    }

    private synchronized Map.@Nullable Entry<Notice, String> oldest() {
        return unsent.isEmpty()
                ? null
                : new AbstractMap.SimpleEntry<>(unsent.entrySet().iterator().next());
    }
}
