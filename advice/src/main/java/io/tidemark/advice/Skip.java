package io.tidemark.advice;

import io.tidemark.core.text.Words;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;

/**
 * Messages that a group never received, because it skipped them after the failover of an observing broker, or because its
 * consumers' filters differed.
 *
 * @param group "" for skips whose offsets are not listed; the topic, the ranges and the commands are then empty too
 * @param timeMillis the time of the latest skip
 * @param advice what has become of the messages, or what to do
 * @param commands the unquoted words of the command that delivers the messages, if there is one
 * @param cause {@link #FAILOVER} or {@link #FILTERS}
 */
public record Skip(
        String broker,
        String group,
        String topic,
        long timeMillis,
        long messages,
        State state,
        List<Range> ranges,
        String headline,
        List<String> advice,
        List<List<String>> commands,
        String cause) {

    public static final String FAILOVER = "failover";
    public static final String FILTERS = "filters";

    /** A node of 0.8.0 names no cause. */
    public Skip {
        cause = Objects.requireNonNullElse(cause, "");
    }

    /** Most urgent first. */
    public enum State {
        /**
         * The group has never received the skipped messages.
         *
         * <p>Deliver the messages. See "Deliver skipped messages".
         */
        OPEN,
        /**
         * {@code tidemark redeliver} has sent the messages to the group's retry topic.
         *
         * <p>Nothing.
         */
        DELIVERED,
        /**
         * An operator has ended the finding without a delivery. The history has the reason.
         *
         * <p>Nothing.
         */
        DISMISSED,
        /**
         * After the skip, the group was reset to the first skipped offset, or to an earlier offset.
         *
         * <p>Check that the consumers have received the skipped messages. An observing broker can lose a reset when it fails. If the
         * broker fails before the consumers have received the messages, reset the group again.
         */
        REPLAYED,
        /**
         * The messages were skipped longer ago than the broker's {@code fileReservedTime}, so the broker may have deleted them.
         *
         * <p>If you need the messages, producers must send them again.
         */
        EXPIRED
    }

    /** The offsets of a queue from {@code from} to {@code to}, both included. */
    public record Range(int queueId, long from, long to) {
        public String inWords() {
            return "queue " + queueId + (from == to ? ", offset " + from : ", offsets " + from + " to " + to);
        }
    }

    static long count(List<Range> ranges) {
        return ranges.stream().mapToLong(range -> range.to - range.from + 1).sum();
    }

    /** Sorts ranges, and joins those that overlap or touch. */
    static List<Range> merged(List<Range> ranges) {
        Deque<Range> merged = new ArrayDeque<>();
        for (Range next : ranges.stream()
                .sorted(Comparator.comparingInt(Range::queueId).thenComparingLong(Range::from))
                .toList()) {
            Range last = merged.peekLast();
            boolean joins = last != null && last.queueId == next.queueId && next.from <= last.to + 1;
            Range first = joins ? merged.removeLast() : next;
            merged.add(new Range(next.queueId, first.from, Math.max(first.to, next.to)));
        }
        return List.copyOf(merged);
    }

    static String describe(long messages, String topic, String broker) {
        return Words.count(messages, "message") + " of topic " + topic + (broker.isEmpty() ? "" : " on " + broker);
    }

    /** Returns the sentence that leads a report, or "" if no skip is open. */
    static String headline(List<Skip> skips) {
        long skipped = open(skips, FAILOVER);
        long mixed = open(skips, FILTERS);
        return ((skipped == 0
                                ? ""
                                : "Consumers never received " + Words.count(skipped, "message") + " after a failover.")
                        + (mixed == 0
                                ? ""
                                : " Consumers with different filters may have dropped any of "
                                        + Words.count(mixed, "message") + "."))
                .strip();
    }

    private static long open(List<Skip> skips, String cause) {
        return skips.stream()
                .filter(skip -> skip.state == State.OPEN && skip.cause.equals(cause))
                .mapToLong(Skip::messages)
                .sum();
    }
}
