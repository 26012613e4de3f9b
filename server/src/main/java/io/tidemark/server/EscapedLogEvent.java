package io.tidemark.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * A log event whose message and exception messages show control and invisible characters as escapes. The escapes are
 * those of JSON, and a backslash stays as it is, so a line of the audit log keeps its value.
 */
final class EscapedLogEvent extends LoggingEvent {

    EscapedLogEvent(
            Logger logger,
            Level level,
            @Nullable String format,
            @Nullable Throwable thrown,
            Object @Nullable [] arguments) {
        super(Logger.FQCN, logger, level, format, thrown, arguments);
    }

    /** Returns whether anything had to be escaped. */
    boolean differsFromOriginal() {
        return needsEscape(super.getFormattedMessage()) || needsEscape(super.getThrowableProxy());
    }

    @Override
    public @Nullable String getFormattedMessage() {
        return escape(super.getFormattedMessage());
    }

    @Override
    public @Nullable IThrowableProxy getThrowableProxy() {
        return EscapedThrowable.of(super.getThrowableProxy());
    }

    private static boolean needsEscape(@Nullable IThrowableProxy thrown) {
        return thrown != null
                && (needsEscape(thrown.getMessage())
                        || needsEscape(thrown.getOverridingMessage())
                        || needsEscape(thrown.getCause())
                        || Arrays.stream(thrown.getSuppressed()).anyMatch(EscapedLogEvent::needsEscape));
    }

    private static boolean needsEscape(@Nullable String text) {
        return text != null && text.codePoints().anyMatch(EscapedLogEvent::needsEscape);
    }

    private static boolean needsEscape(int codePoint) {
        int type = Character.getType(codePoint);
        return type == Character.CONTROL
                || type == Character.FORMAT
                || type == Character.LINE_SEPARATOR
                || type == Character.PARAGRAPH_SEPARATOR
                || type == Character.SURROGATE;
    }

    private static @Nullable String escape(@Nullable String text) {
        if (text == null) {
            return null;
        }
        StringBuilder escaped = new StringBuilder(text.length());
        text.codePoints().forEach(codePoint -> append(codePoint, escaped));
        return escaped.toString();
    }

    private static void append(int codePoint, StringBuilder escaped) {
        if (!needsEscape(codePoint)) {
            escaped.appendCodePoint(codePoint);
            return;
        }
        for (char unit : Character.toChars(codePoint)) {
            escaped.append(
                    switch (unit) {
                        case '\n' -> "\\n";
                        case '\r' -> "\\r";
                        case '\t' -> "\\t";
                        default -> "\\u" + HexFormat.of().toHexDigits(unit);
                    });
        }
    }

    /** An exception with its causes and suppressed exceptions, all with escaped messages. */
    private record EscapedThrowable(IThrowableProxy original) implements IThrowableProxy {

        static @Nullable IThrowableProxy of(@Nullable IThrowableProxy original) {
            return original == null ? null : new EscapedThrowable(original);
        }

        @Override
        public @Nullable String getMessage() {
            return escape(original.getMessage());
        }

        @Override
        public @Nullable String getOverridingMessage() {
            return escape(original.getOverridingMessage());
        }

        @Override
        public @Nullable IThrowableProxy getCause() {
            return of(original.getCause());
        }

        @Override
        public IThrowableProxy[] getSuppressed() {
            return Arrays.stream(original.getSuppressed())
                    .map(EscapedThrowable::new)
                    .toArray(IThrowableProxy[]::new);
        }

        @Override
        public String getClassName() {
            return original.getClassName();
        }

        @Override
        public StackTraceElementProxy[] getStackTraceElementProxyArray() {
            return original.getStackTraceElementProxyArray();
        }

        @Override
        public int getCommonFrames() {
            return original.getCommonFrames();
        }

        @Override
        public boolean isCyclic() {
            return original.isCyclic();
        }
    }
}
