package io.tidemark.scenarios.survivor;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.IdleGroup;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.survivor.GroupConsumer.Kind;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageExt;

/** The groups that read one side's topic, each with one consumer. Owned by one thread. */
final class Groups {
    private final Side side;
    private final Distribution release;
    private final Map<String, GroupConsumer> consumers = new LinkedHashMap<>();

    Groups(Side side, Distribution release) {
        this.release = release;
        this.side = side;
    }

    /** Starts a group's consumer. Its heartbeats create the group on each broker. */
    GroupConsumer start(String name, Kind kind) throws MQClientException {
        GroupConsumer consumer = side.stage().own(new GroupConsumer(side, release, name, kind));
        consumers.put(name, consumer);
        consumer.start();
        return consumer;
    }

    List<GroupConsumer> all() {
        return List.copyOf(consumers.values());
    }

    /** Waits until a consumer has received the last message of each queue. */
    void awaitEnd(GroupConsumer consumer, Broker master) throws IOException {
        List<Long> last = new ArrayList<>();
        for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
            List<MessageExt> messages = master.admin().read(side.topic(), queueId);
            last.add(idOf(messages.get(messages.size() - 1)));
        }
        master.process()
                .await(
                        consumer.group() + " reads to the end",
                        () -> consumer.deliveries().containsAll(last) && consumer.cached() == 0);
    }

    /** Waits until a group has the same offset in each queue of a broker's table. */
    void awaitOffset(GroupConsumer consumer, Broker master, long offset) {
        Tidemark.awaitValue(
                "the offsets of " + consumer.group() + " in " + master,
                () -> master.admin().offsets(side.topic(), consumer.group()),
                IdleGroup.allAt(offset));
    }

    /** Returns the ids of the messages in a broker's queues. */
    Set<Long> stored(Broker broker) throws IOException {
        Set<Long> ids = new HashSet<>();
        for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
            broker.admin().read(side.topic(), queueId).forEach(message -> ids.add(idOf(message)));
        }
        return ids;
    }

    /** Compares each group's deliveries with the messages that it should have received. */
    Map<String, Tally> tallies(Set<Long> expected) {
        Map<String, Tally> tallies = new LinkedHashMap<>();
        consumers.forEach((name, consumer) -> tallies.put(name, Tally.of(expected, consumer.deliveries())));
        return tallies;
    }

    private static long idOf(MessageExt message) {
        return ByteBuffer.wrap(message.getBody()).getLong();
    }
}
