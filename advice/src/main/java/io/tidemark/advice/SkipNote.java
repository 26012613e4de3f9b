package io.tidemark.advice;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A note on the offsets that a group has skipped in a topic: a broker's, which records them, or an operator's, which settles them.
 *
 * @param byFilters whether consumers with different filters have read these messages, and so may have dropped any of them
 */
public record SkipNote(Kind kind, String group, String topic, boolean byFilters, List<Skip.Range> ranges) {

    /** The kind of a broker's event that announces notes {@code byFilters}, as the count of a failover announces the others. */
    public static final String FILTERS_KIND = "dropped";

    private static final Pattern RANGE = Pattern.compile("([0-9]{1,9}):([0-9]{1,18})-([0-9]{1,18})");

    /** What has happened to the messages. */
    public enum Kind {
        SKIPPED,
        DELIVERED,
        DISMISSED;

        /** Returns the kind of the note in the history. */
        public String token() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Parses an event's reason. Returns empty for any other event.
     *
     * @param group the group under which the history lists the event. The reason may have only the start of its name
     */
    public static Optional<SkipNote> parse(String group, String reason) {
        BrokerNote note = BrokerNote.parse(reason);
        List<Skip.Range> ranges = RANGE.matcher(note.fact("queues"))
                .results()
                .map(range -> new Skip.Range(
                        Integer.parseInt(range.group(1)),
                        Long.parseLong(range.group(2)),
                        Long.parseLong(range.group(3))))
                .sorted(Comparator.comparingInt(Skip.Range::queueId))
                .toList();
        boolean isWhole = !group.isEmpty() && !note.fact("topic").isEmpty() && !ranges.isEmpty();
        return Stream.of(Kind.values())
                .filter(kind -> isWhole && kind.token().equals(note.kind()))
                .findFirst()
                .map(kind -> new SkipNote(
                        kind, group, note.fact("topic"), note.fact("cause").equals("filters"), ranges));
    }

    /** Returns the text of an operator's note on one range. */
    public static String text(String sentence, String group, String topic, Skip.Range range) {
        return sentence + " (topic=" + topic + " queues=" + range.queueId() + ":" + range.from() + "-" + range.to()
                + " group=" + group + ")";
    }

    public String inWords(String broker) {
        String verb = switch (kind) {
            case SKIPPED -> byFilters ? " may have dropped any of " : " skipped ";
            case DELIVERED -> " was sent the skipped ";
            case DISMISSED -> " does without the skipped ";
        };
        return "Group " + group + verb + Skip.describe(Skip.count(ranges), topic, broker) + ": "
                + String.join("; ", ranges.stream().map(Skip.Range::inWords).toList()) + ".";
    }
}
