package io.tidemark.cli.time;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses durations such as {@code 90m} and {@code 1h30m}. */
public final class Durations {

    /** Longer durations are typing errors, and could overflow a time in milliseconds. */
    private static final Duration MAX = Duration.ofDays(36_500);

    private static final Pattern PART = Pattern.compile("\\G\\s*([0-9]{1,9})\\s*([a-z]+)");

    /** After a larger unit or before seconds, it can only mean minutes. */
    private static final Pattern LONE_CAPITAL_M = Pattern.compile("\\s*[0-9]+\\s*M(?![a-zA-Z]|\\s*[0-9]+\\s*[sS])");

    private Durations() {}

    /** Parses {@code 90m}, {@code 1h30m}, {@code 2 days} or ISO 8601's {@code PT90M}. Returns empty for other text. */
    static Optional<Duration> parse(String typed) {
        if (LONE_CAPITAL_M.matcher(typed).lookingAt()) {
            throw new TypeConversionException(
                    "'" + typed.strip() + "' could mean minutes or months, expected a duration such as 1m or 30d");
        }
        String text = typed.strip().toLowerCase(Locale.ROOT);
        return (text.startsWith("p") ? iso(text) : withUnits(text))
                .filter(duration -> !duration.isNegative() && duration.compareTo(MAX) <= 0);
    }

    private static Optional<Duration> iso(String text) {
        try {
            return Optional.of(Duration.parse(text));
        } catch (DateTimeParseException notADuration) {
            return Optional.empty();
        }
    }

    private static Optional<Duration> withUnits(String text) {
        Matcher part = PART.matcher(text);
        long seconds = 0;
        int end = 0;
        while (seconds <= MAX.toSeconds() && part.find() && unitSeconds(part.group(2)) > 0) {
            seconds += Long.parseLong(part.group(1)) * unitSeconds(part.group(2));
            end = part.end();
        }
        return end > 0 && end == text.length() ? Optional.of(Duration.ofSeconds(seconds)) : Optional.empty();
    }

    /** Returns 0 for an unknown unit. */
    private static long unitSeconds(String unit) {
        return switch (unit) {
            case "s", "sec", "secs", "second", "seconds" -> 1;
            case "m", "min", "mins", "minute", "minutes" -> 60;
            case "h", "hr", "hrs", "hour", "hours" -> 3_600;
            case "d", "day", "days" -> 86_400;
            case "w", "week", "weeks" -> 604_800;
            default -> 0;
        };
    }

    /** Converts an option's value to a duration. */
    public static final class Converter implements ITypeConverter<Duration> {

        @Override
        public Duration convert(String text) {
            return parse(text)
                    .orElseThrow(() -> new TypeConversionException(
                            "'" + text + "', expected a duration such as 30s, 90m, 1h30m, 7d or PT90M"));
        }
    }
}
