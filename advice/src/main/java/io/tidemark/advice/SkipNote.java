package io.tidemark.advice;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An observer's note on the offsets that a group has skipped in a topic.
 *
 * @param storedMillis when the broker stored the oldest of those messages, by its own clock; 0 if unknown
 */
public record SkipNote(String group, String topic, long storedMillis, boolean broadcasting, List<Skip.Range> ranges) {
    static final String KIND = "skipped";

    private static final Pattern RANGE = Pattern.compile("([0-9]{1,9}):([0-9]{1,18})-([0-9]{1,18})");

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
        return note.kind().equals(KIND) && isWhole
                ? Optional.of(new SkipNote(
                        group,
                        note.fact("topic"),
                        note.number("stored"),
                        note.fact("broadcasting").equals("true"),
                        ranges))
                : Optional.empty();
    }

    public String inWords(String broker) {
        return "Group " + group + " skipped " + Skip.describe(Skip.count(ranges), topic, broker) + ": "
                + String.join("; ", ranges.stream().map(Skip.Range::inWords).toList()) + ".";
    }
}
