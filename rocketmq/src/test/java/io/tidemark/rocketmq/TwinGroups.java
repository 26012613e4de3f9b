package io.tidemark.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.cluster.ClusterNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageQueue;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * Two groups that consume one topic at the same time, one with RocketMQ's own store and one with Tidemark's. Every step of a
 * scenario applies to both.
 */
final class TwinGroups implements AutoCloseable {

    private final Deployment deployment;
    private final String topic;
    private final PushGroup stock;
    private final PushGroup tidemark;
    private final SortedSet<MessageQueue> queues = new TreeSet<>();
    private final List<String> sent = new ArrayList<>();

    TwinGroups(Deployment deployment, String topic) {
        this.deployment = deployment;
        this.topic = topic;
        String nameServer = deployment.rocketMq().nameServerAddress();
        String group = topic + "-tidemark";
        this.stock = new PushGroup(nameServer, topic + "-stock", topic, () -> null);
        this.tidemark =
                new PushGroup(nameServer, group, topic, () -> new TidemarkOffsetStore(deployment.client(), group));
    }

    PushGroup stock() {
        return stock;
    }

    PushGroup tidemark() {
        return tidemark;
    }

    List<PushGroup> both() {
        return List.of(stock, tidemark);
    }

    List<MessageQueue> queues() {
        return List.copyOf(queues);
    }

    /** Adds a queue on the deployment's first broker. */
    MessageQueue addQueue() throws Exception {
        return addQueue(deployment.rocketMq().broker());
    }

    /** Adds a queue. Running consumers learn of it in {@link #rebalance}. */
    MessageQueue addQueue(BrokerProcess broker) throws Exception {
        int queueId = (int) queues.stream()
                .filter(queue -> queue.getBrokerName().equals(broker.name()))
                .count();
        deployment.rocketMq().createTopic(broker, topic, queueId + 1);
        MessageQueue queue = new MessageQueue(topic, broker.name(), queueId);
        queues.add(queue);
        return queue;
    }

    List<String> send(MessageQueue queue, int count) throws Exception {
        List<String> bodies = deployment.rocketMq().send(queue, count);
        sent.addAll(bodies);
        return bodies;
    }

    void start(String... members) throws MQClientException {
        for (String member : members) {
            stock.start(member);
            tidemark.start(member);
        }
        rebalance();
    }

    void stop(String member) {
        both().forEach(group -> group.stop(member));
        rebalance();
    }

    void rebalance() {
        await("both groups are balanced")
                .untilAsserted(() -> assertThat(both().stream().map(group -> group.rebalance(queues())))
                        .containsOnly(true));
    }

    /** Starts a consumer in each group, waits until both have consumed everything, and stops them. */
    void consumeAll() throws MQClientException {
        start("a");
        awaitAllConsumed();
        stop("a");
    }

    /** Waits until the stock group has consumed every message, and requires the same of the Tidemark group. */
    void awaitAllConsumed() {
        for (PushGroup group : both()) {
            await(group.name() + " consumes every message")
                    .untilAsserted(() -> assertThat(group.consumed().all()).containsAll(sent));
        }
    }

    void assertEachConsumedOnce() {
        both().forEach(group ->
                assertThat(group.consumed().all()).as(group.name()).containsExactlyInAnyOrderElementsOf(sent));
    }

    /** Returns the Tidemark group's offset in Tidemark. */
    Optional<Long> stored(MessageQueue queue) throws TidemarkException {
        return deployment.client().fetch(key(queue)).offset();
    }

    PositionKey key(MessageQueue queue) {
        return PositionKey.of(queue.getBrokerName(), topic, tidemark.name(), queue.getQueueId());
    }

    /** Waits until the store can tell earlier messages and commits from later ones, despite rounding and clock skew. */
    static void awaitClockBeyondTolerance() {
        Instant clear = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(2);
        await("the clock passes " + clear).until(() -> Instant.now().isAfter(clear));
    }

    static ConditionFactory await(String what) {
        return Awaitility.await(what).atMost(ClusterNode.PATIENCE);
    }

    @Override
    public void close() {
        both().forEach(PushGroup::close);
    }
}
