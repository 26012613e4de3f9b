package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.DelayLevels;
import io.tidemark.broker.sync.RowNames;
import java.util.List;
import java.util.stream.IntStream;

/** A group's place in one queue. */
record Position(String topic, String group, int queueId) {
    static final String TOPIC = "orders";
    static final int QUEUES = 2;
    /** A group that starts at the beginning of a queue for which it has no offset. */
    static final String FROM_FIRST = "first";
    /** A group that starts at the end. */
    static final String FROM_LAST = "last";
    /** A group that uses POP, and starts at the beginning. */
    static final String POP = "pop";

    static final List<String> GROUPS = List.of(FROM_FIRST, FROM_LAST, POP);

    /** Stands for the offset of the one delay level. */
    static final Position DELAYS = new Position(DelayLevels.TOPIC, "broker", 0);

    static Position of(String row, int queueId) {
        return new Position(RowNames.topic(row), RowNames.group(row), queueId);
    }

    /** Returns a group's positions in the topic. */
    static List<Position> ofGroup(String group) {
        return IntStream.range(0, QUEUES)
                .mapToObj(queueId -> new Position(TOPIC, group, queueId))
                .toList();
    }

    /** Returns the position in the queue of the group's retries and POP checkpoints. */
    static Position ofRetries(String group) {
        return new Position("%RETRY%" + group, group, 0);
    }

    String row() {
        return RowNames.of(topic, group);
    }

    @Override
    public String toString() {
        return row() + "/" + queueId;
    }
}
