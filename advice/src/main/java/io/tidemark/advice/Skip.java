package io.tidemark.advice;

import io.tidemark.core.text.Words;
import java.util.List;

/**
 * Messages that a group never received, because it skipped them after the failover of an observing broker.
 *
 * @param group "" for skips whose offsets are not listed; the topic, the ranges and the commands are then empty too
 * @param timeMillis the time of the latest skip
 * @param advice what the commands do, and what else they repeat
 * @param commands the unquoted words of each command that delivers the messages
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
        List<List<String>> commands) {

    /** Most urgent first. */
    public enum State {
        OPEN,
        /** The group has been reset to the messages since. */
        REPLAYED,
        /** The messages are older than the broker's {@code fileReservedTime}. */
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

    static String describe(long messages, String topic, String broker) {
        return Words.count(messages, "message") + " of topic " + topic + (broker.isEmpty() ? "" : " on " + broker);
    }

    /** Returns the sentence that leads a report, or "" if no skip is open. */
    static String headline(List<Skip> skips) {
        long open = skips.stream()
                .filter(skip -> skip.state == State.OPEN)
                .mapToLong(Skip::messages)
                .sum();
        return open == 0 ? "" : "Consumers never received " + Words.count(open, "message") + " after a failover.";
    }
}
