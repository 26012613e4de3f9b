package io.tidemark.scenarios.clients;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.traffic.Traffic;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.client.exception.MQClientException;

/**
 * Two consumers of one group that outlive their broker. The early one reconnects first, takes all queues, and replays some messages of
 * the late one, which then returns with its old offsets.
 */
record ReconnectingPair(CountingConsumer early, CountingConsumer late) {
    /** The offset up to which the early consumer replays the late one's queues. */
    private static final long REPLAYED = 3;

    /** Starts both consumers, and keeps the late one from reconnecting by itself. */
    void start(Broker broker) throws MQClientException {
        late.withholdHeartbeats();
        late.client.setPersistConsumerOffsetInterval(CountingConsumer.NEVER_MILLIS);
        late.client.start();
        early.client.start();
        broker.process()
                .await(
                        "each consumer of " + early + " has half of the queues",
                        () -> early.queues().size() == Traffic.QUEUES / 2
                                && late.queues().size() == Traffic.QUEUES / 2);
        late.client.suspend();
        List<Integer> lateQueues = late.queues();
        early.blockOn(message -> lateQueues.contains(message.getQueueId()) && message.getQueueOffset() >= REPLAYED);
    }

    /** Waits for the early consumer's part of the replay, and lets the late one return. */
    void reconnect(Broker broker, String topic) {
        broker.process().await("a consumer of " + early + " has taken over all queues", () -> {
            Map<Integer, Long> offsets = broker.admin().offsets(topic, early.toString());
            return late.queues().stream().allMatch(queueId -> offsets.getOrDefault(queueId, -1L) == REPLAYED);
        });
        late.sendHeartbeat();
        late.client.resume();
    }
}
