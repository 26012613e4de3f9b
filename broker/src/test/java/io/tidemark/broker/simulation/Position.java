package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.port.DelayLevels;
import io.tidemark.broker.sync.table.RowNames;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A group's place in one queue. */
record Position(String topic, String group, int queueId) {
    static final String TOPIC = "orders";
    static final int QUEUES = 2;
    /** A group that starts at the beginning of a queue for which it has no offset. */
    static final String FROM_FIRST = "first";
    /** A group that starts at the end. */
    static final String FROM_LAST = "latest";
    /** A group that uses POP, and starts at the beginning. */
    static final String POP = "pop";

    static final List<String> GROUPS = List.of(FROM_FIRST, FROM_LAST, POP);

    /** Stands for the offset of the one delay level. */
    static final Position DELAYS = new Position(DelayLevels.TOPIC, "broker", 0);

    /** Stands for the cursor of the one service, which reads the same queue. */
    static final Position RETRIES = new Position(DelayLevels.TOPIC, "service", 0);

    /** The positions of all groups. */
    static final List<Position> ALL = GROUPS.stream()
            .flatMap(group -> Stream.concat(ofGroup(group).stream(), Stream.of(ofRetries(group))))
            .toList();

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

    /** Returns the positions of this one's row, which a reset or delete treats as a whole. */
    List<Position> ofSameRow() {
        return topic.equals(TOPIC) ? ofGroup(group) : List.of(this);
    }

    /** Whether this stands for the broker's own progress. */
    boolean isOwn() {
        return topic.equals(DelayLevels.TOPIC);
    }

    String row() {
        return RowNames.of(topic, group);
    }

    @Override
    public String toString() {
        return row() + "/" + queueId;
    }
}
