package io.tidemark.scenarios.clients;

import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.NameServer;
import io.tidemark.scenarios.traffic.Traffic;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.rebalance.AllocateMessageQueueAveragely;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageQueue;

/** A push consumer that counts its deliveries, and whose first rebalance can be watched and delayed. Thread-safe. */
final class CountingConsumer implements AutoCloseable {
    final DefaultMQPushConsumer client;

    private final String topic;
    private final Queue<Long> received = new ConcurrentLinkedQueue<>();
    private volatile Duration rebalanceDelay = Duration.ZERO;
    private volatile boolean hasRebalanced;

    /** Creates a consumer without starting it. */
    CountingConsumer(NameServer nameServer, String topic, String group) throws MQClientException {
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
                    new CompletableFuture<Boolean>()
                            .completeOnTimeout(true, rebalanceDelay.toMillis(), TimeUnit.MILLISECONDS)
                            .join();
                }
                return super.allocate(name, id, queues, ids);
            }
        });
        client.subscribe(topic, "*");
        client.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            messages.forEach(message -> received.add(Traffic.idOf(message)));
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
    }

    void delayRebalance(Duration delay) {
        rebalanceDelay = delay;
    }

    /** Whether the first rebalance of the topic has begun. */
    boolean hasRebalanced() {
        return hasRebalanced;
    }

    /** Returns the number of the topic's queues whose offsets the consumer has. */
    @SuppressWarnings("deprecation") // the client has no other way to its offsets
    int queues() {
        return client.getOffsetStore().cloneOffsetTable(topic).size();
    }

    int deliveries() {
        return received.size();
    }

    int distinct() {
        return Set.copyOf(received).size();
    }

    @Override
    public void close() {
        client.shutdown();
    }

    /** Returns the group's name. */
    @Override
    public String toString() {
        return client.getConsumerGroup();
    }
}
