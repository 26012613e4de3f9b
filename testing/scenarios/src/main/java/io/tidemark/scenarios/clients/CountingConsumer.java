package io.tidemark.scenarios.clients;

import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.NameServer;
import io.tidemark.scenarios.traffic.Traffic;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.rebalance.AllocateMessageQueueAveragely;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;

/** A push consumer that counts its deliveries, and whose first rebalance and messages can be delayed. Thread-safe. */
public final class CountingConsumer implements AutoCloseable {
    /** An interval that outlasts any scenario. */
    static final int NEVER_MILLIS = 600_000;

    public final DefaultMQPushConsumer client;

    private final String topic;
    private final Queue<Long> received = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private volatile Predicate<MessageExt> isBlocking = message -> false;
    private volatile Duration rebalanceDelay = Duration.ZERO;
    private volatile boolean hasRebalanced;

    /** Creates a consumer without starting it. */
    public CountingConsumer(NameServer nameServer, String topic, String group) throws MQClientException {
        this.topic = topic;
        client = new DefaultMQPushConsumer(group);
        client.setNamesrvAddr(nameServer.address());
        client.setClientIP(Installation.HOST);
        client.setInstanceName(group + "-" + System.nanoTime());
        client.setHeartbeatBrokerInterval(1_000);
        client.setPollNameServerInterval(500);
        client.setAllocateMessageQueueStrategy(new AllocateMessageQueueAveragely() {
            @Override
            public List<MessageQueue> allocate(String name, String id, List<MessageQueue> queues, List<String> ids) {
                if (!hasRebalanced && queues.stream().anyMatch(queue -> topic.equals(queue.getTopic()))) {
                    hasRebalanced = true;
                    closed.copy()
                            .completeOnTimeout(true, rebalanceDelay.toMillis(), TimeUnit.MILLISECONDS)
                            .join();
                }
                return super.allocate(name, id, queues, ids);
            }
        });
        client.subscribe(topic, "*");
        client.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            if (messages.stream().anyMatch(isBlocking)) {
                closed.join();
            }
            messages.forEach(message -> received.add(Traffic.idOf(message)));
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
    }

    void delayRebalance(Duration delay) {
        rebalanceDelay = delay;
    }

    /** Makes the consumer register with a restarted broker only in {@link #sendHeartbeat}. Must precede the start. */
    void withholdHeartbeats() {
        client.setHeartbeatBrokerInterval(NEVER_MILLIS);
        client.setEnableHeartbeatChannelEventListener(false);
    }

    @SuppressWarnings("deprecation") // the client has no other way to send a heartbeat
    void sendHeartbeat() {
        client.getDefaultMQPushConsumerImpl().getmQClientFactory().sendHeartbeatToAllBrokerWithLock();
    }

    /** Makes the consumer block on some messages until it is closed. */
    public void blockOn(Predicate<MessageExt> messages) {
        isBlocking = messages;
    }

    /** Whether the first rebalance of the topic has begun. */
    boolean hasRebalanced() {
        return hasRebalanced;
    }

    /** Returns the ids of the topic's queues whose offsets the consumer has. */
    @SuppressWarnings("deprecation") // the client has no other way to its offsets
    public List<Integer> queues() {
        return client.getOffsetStore().cloneOffsetTable(topic).keySet().stream()
                .map(MessageQueue::getQueueId)
                .toList();
    }

    /** Returns the id of each message that the consumer has finished. */
    public List<Long> received() {
        return List.copyOf(received);
    }

    @Override
    public void close() {
        closed.complete(true);
        client.shutdown();
    }

    /** Returns the group's name. */
    @Override
    public String toString() {
        return client.getConsumerGroup();
    }
}
