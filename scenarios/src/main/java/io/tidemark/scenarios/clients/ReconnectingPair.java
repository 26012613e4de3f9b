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

    private static final int NEVER_MILLIS = 600_000;

    /** Starts both consumers, and keeps the late one from reconnecting by itself. */
    void start(Broker broker) throws MQClientException {
        late.client.setHeartbeatBrokerInterval(NEVER_MILLIS);
        late.client.setPersistConsumerOffsetInterval(NEVER_MILLIS);
        late.client.setEnableHeartbeatChannelEventListener(false);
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
    @SuppressWarnings("deprecation") // the client has no other way to send a heartbeat
    void reconnect(Broker broker, String topic) {
        broker.process().await("a consumer of " + early + " has taken over all queues", () -> {
            Map<Integer, Long> offsets = broker.admin().offsets(topic, early.toString());
            return late.queues().stream().allMatch(queueId -> offsets.getOrDefault(queueId, -1L) == REPLAYED);
        });
        late.client.getDefaultMQPushConsumerImpl().getmQClientFactory().sendHeartbeatToAllBrokerWithLock();
        late.client.resume();
    }
}
