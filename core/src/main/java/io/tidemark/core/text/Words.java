package io.tidemark.core.text;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Numbers, durations and lists as people read them. */
public final class Words {
    private static final int NAMED_MAX = 10;

    private Words() {}

    public static String number(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /** Returns a number with its noun: "1 group", "2,000 groups". */
    public static String count(long value, String noun) {
        return number(value) + " " + noun + (value == 1 ? "" : "s");
    }

    /** Lists the first names, and counts the rest. */
    public static String some(List<String> names) {
        return some(names.subList(0, Math.min(names.size(), NAMED_MAX)), names.size());
    }

    public static String some(List<String> first, long all) {
        return String.join(", ", first) + (all > first.size() ? " and " + number(all - first.size()) + " more" : "");
    }

    /** Capitalizes a text and ends it with a full stop. */
    public static String sentence(String text) {
        return text.isEmpty()
                ? ""
                : Character.toUpperCase(text.charAt(0)) + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }

    /** Formats milliseconds since the epoch in UTC, to the second. */
    public static String time(long millis) {
        return Instant.ofEpochSecond(millis / 1_000).toString();
    }

    public static String duration(long millis) {
        return duration(Duration.ofMillis(millis));
    }

    /** Formats a duration with its two largest units, rounded down: {@code 45s}, {@code 12m5s}, {@code 3d4h}. */
    public static String duration(Duration duration) {
        if (duration.toDays() > 0) {
            return duration.toDays() + "d" + part(duration.toHoursPart(), "h");
        } else if (duration.toHours() > 0) {
            return duration.toHours() + "h" + part(duration.toMinutesPart(), "m");
        } else if (duration.toMinutes() > 0) {
            return duration.toMinutes() + "m" + part(duration.toSecondsPart(), "s");
        }
        return Math.max(0, duration.toSeconds()) + "s";
    }

    private static String part(int count, String unit) {
        return count == 0 ? "" : count + unit;
    }
}
