package io.tidemark.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggerContextListener;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/**
 * Keeps text from clients and peers from forging log lines or controlling a terminal. A log event with control
 * characters in its message or exceptions is replaced by an {@link EscapedLogEvent}. Thread-safe.
 *
 * <p>The node installs this filter itself, so it covers every logger, appender and pattern of any {@code logback.xml}.
 */
final class LogEscaper extends TurboFilter implements LoggerContextListener {

    private LogEscaper() {}

    /** Escapes all later events of the context, also after logback reloads its configuration. */
    static void install(LoggerContext context) {
        LogEscaper escaper = new LogEscaper();
        context.addListener(escaper);
        escaper.onReset(context);
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        boolean isLevelQuery = format == null && thrown == null;
        if (isLevelQuery || !level.isGreaterOrEqual(logger.getEffectiveLevel())) {
            return FilterReply.NEUTRAL;
        }
        EscapedLogEvent event = new EscapedLogEvent(logger, level, format, thrown, arguments);
        if (!event.differsFromOriginal()) {
            return FilterReply.NEUTRAL;
        }
        if (marker != null) {
            event.addMarker(marker);
        }
        logger.callAppenders(event);
        return FilterReply.DENY;
    }

    @Override
    public boolean isResetResistant() {
        return true;
    }

    @Override
    public void onReset(LoggerContext context) {
        start();
        context.addTurboFilter(this);
    }

    @Override
    public void onStart(LoggerContext context) {}

    @Override
    public void onStop(LoggerContext context) {}

    @Override
    public void onLevelChange(Logger logger, Level level) {}
}
