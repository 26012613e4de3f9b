package io.tidemark.scenarios.run;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** A group without a consumer, whose offsets in one topic change only when a scenario changes them. */
public record IdleGroup(Broker broker, Tidemark tidemark, String topic, String name) {

    /** Returns the same offset for each queue. */
    public static Map<Integer, Long> allAt(long offset) {
        Map<Integer, Long> offsets = new TreeMap<>();
        for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
            offsets.put(queueId, offset);
        }
        return offsets;
    }

    /** Creates the group at the broker, and commits an offset for each queue. */
    public IdleGroup createAt(long offset) throws IOException {
        broker.admin().createGroup(name);
        commitAll(offset);
        return this;
    }

    public void commitAll(long offset) throws IOException {
        for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
            broker.admin().commit(topic, name, queueId, offset);
        }
    }

    public void awaitInTidemark(Map<Integer, Long> expected) {
        tidemark.awaitOffsets(broker, topic, name, expected);
    }

    public void awaitInBroker(Map<Integer, Long> expected) {
        Tidemark.awaitValue(
                "the offsets of " + topic + "@" + name + " in " + broker,
                () -> broker.admin().offsets(topic, name),
                expected);
    }
}
