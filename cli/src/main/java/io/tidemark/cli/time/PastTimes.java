package io.tidemark.cli.time;

import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.TypeConversionException;

/** Parses a time that is not in the future: an ISO 8601 time, a local time, epoch milliseconds, or a duration before now. */
public final class PastTimes implements ITypeConverter<Instant> {

    /** The accepted forms, for help texts. */
    public static final String FORMS =
            "2026-12-01T14:00:00Z, a local time such as '2026-12-01 14:00', 20261201140000 or 14:00,"
                    + " milliseconds since 1970, '90m ago'";

    /** Tolerates a time that was copied from a node whose clock is slightly ahead. */
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

    /** As in mqadmin's {@code --timestamp}. The length tells it from seconds, which would mean a day in 1970. */
    private static final Pattern EPOCH_MILLIS = Pattern.compile("[0-9]{13}");

    /** As in a RocketMQ consumer's {@code consumeTimestamp}, with optional milliseconds. */
    private static final Pattern COMPACT =
            Pattern.compile("([0-9]{4})([0-9]{2})([0-9]{2})([0-9]{2})([0-9]{2})([0-9]{2})([0-9]{3})?");

    private static final String DATE = "(?<year>[0-9]{4})[-/](?<month>[0-9]{1,2})[-/](?<day>[0-9]{1,2})";

    /** Also matches mqadmin's form, {@code 2026-12-01#14:00:00:000}. */
    private static final Pattern TIME = Pattern.compile("(?:" + DATE + "(?:[T#]| +|$))?"
            + "(?:(?<hour>[0-9]{1,2})(?<rest>:[0-9]{2}(?::[0-9]{2}(?:[.,:][0-9]{1,9})?)?)"
            + " *(?<zone>Z|UTC|[+-][0-9]{2}(?::?[0-9]{2})?)?)?");

    private final Clock clock;

    /** Uses the machine's clock and time zone. */
    public PastTimes() {
        this(Clock.system(ZoneId.systemDefault()));
    }

    PastTimes(Clock clock) {
        this.clock = clock;
    }

    @Override
    public Instant convert(String typed) {
        return convert(typed, "a time: " + FORMS);
    }

    /** Parses a time; {@code expected} lists the accepted forms for the error message. */
    Instant convert(String typed, String expected) {
        String text = typed.strip().toUpperCase(Locale.ROOT);
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        if (text.equals("NOW")) {
            return now;
        }
        Instant time = Durations.parse(typed.strip().replaceFirst("(?i)ago$", ""))
                .map(now::minus)
                .or(() -> absolute(text))
                .orElseThrow(() -> new TypeConversionException("'" + typed + "', expected " + expected));
        if (time.isAfter(now.plus(CLOCK_SKEW))) {
            throw new TypeConversionException("'" + typed + "' is " + time + ", which is in the future. It is now "
                    + now.truncatedTo(ChronoUnit.SECONDS) + ", and local times are in " + clock.getZone());
        }
        if (time.isBefore(Instant.EPOCH)) {
            throw new TypeConversionException("'" + typed + "' is before 1970, expected a later time");
        }
        return time;
    }

    /** Returns whether a number has the length of a time. */
    static boolean isNumericTime(String text) {
        return EPOCH_MILLIS.matcher(text).matches() || COMPACT.matcher(text).matches();
    }

    private Optional<Instant> absolute(String text) {
        if (EPOCH_MILLIS.matcher(text).matches()) {
            return Optional.of(Instant.ofEpochMilli(Long.parseLong(text)));
        }
        Matcher compact = COMPACT.matcher(text);
        // The trailing 0 keeps the fraction valid without milliseconds.
        Matcher parts = TIME.matcher(compact.matches() ? compact.replaceFirst("$1-$2-$3T$4:$5:$6.$7") + "0" : text);
        if (text.isEmpty() || !parts.matches()) {
            return Optional.empty();
        }
        try {
            String named = parts.group("zone");
            ZoneId zone = named == null ? clock.getZone() : ZoneId.of(named);
            LocalDate date = parts.group("year") == null
                    ? LocalDate.now(clock.withZone(zone))
                    : LocalDate.of(
                            Integer.parseInt(parts.group("year")),
                            Integer.parseInt(parts.group("month")),
                            Integer.parseInt(parts.group("day")));
            return Optional.of(
                    parts.group("hour") == null
                            ? date.atStartOfDay(zone).toInstant()
                            : inZone(date.atTime(timeOfDay(parts)), zone));
        } catch (DateTimeException e) {
            throw new TypeConversionException("'" + text + "' is not a valid time: " + e.getMessage());
        }
    }

    private static LocalTime timeOfDay(Matcher parts) {
        String hour = parts.group("hour");
        String rest = parts.group("rest").replaceFirst("^(:..:..)[,:]", "$1.");
        return LocalTime.parse((hour.length() == 1 ? "0" : "") + hour + rest).truncatedTo(ChronoUnit.MILLIS);
    }

    /** A time that occurs twice when the clocks go back means the earlier one, so that a reset skips nothing. */
    private static Instant inZone(LocalDateTime time, ZoneId zone) {
        if (zone.getRules().getValidOffsets(time).isEmpty()) {
            throw new DateTimeException("the clocks in " + zone + " skipped it");
        }
        return time.atZone(zone).withEarlierOffsetAtOverlap().toInstant();
    }

    /** Joins the two words of {@code 90m ago} or {@code 2026-12-01 14:00}, so that they need no quotes. */
    public static final class Unquoted implements IParameterPreprocessor {

        @Override
        public boolean preprocess(Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            if (words.size() >= 2 && belongTogether(words.peek(), words.get(words.size() - 2))) {
                words.push(words.pop() + " " + words.pop());
            }
            return false;
        }

        private static boolean belongTogether(String first, String second) {
            return second.equals("ago") || (first.matches(DATE) && second.matches("[0-9]{1,2}:.*"));
        }
    }
}
