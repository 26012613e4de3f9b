package io.tidemark.scenarios.lag;

import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.run.Stage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.exception.MQClientException;

/** RocketMQ's ordered consumer in this process, which retries the message at one offset forever. Thread-safe. */
final class PoisonedConsumer implements AutoCloseable {
    private final DefaultMQPushConsumer consumer;
    private final AtomicLong lastSeen = new AtomicLong(-1);

    /** Starts the consumer. */
    PoisonedConsumer(Stage stage, String topic, String group, long poison) throws MQClientException {
        consumer = new DefaultMQPushConsumer(group);
        consumer.setNamesrvAddr(stage.nameServer().address());
        consumer.setClientIP(Installation.HOST);
        consumer.setMqClientApiTimeout(20_000);
        consumer.setHeartbeatBrokerInterval(1_000);
        consumer.subscribe(topic, "*");
        consumer.registerMessageListener((MessageListenerOrderly) (messages, context) -> {
            long offset = messages.get(0).getQueueOffset();
            lastSeen.set(offset);
            return offset == poison
                    ? ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT
                    : ConsumeOrderlyStatus.SUCCESS;
        });
        consumer.start();
    }

    String clientId() {
        return consumer.buildMQClientId();
    }

    /** Returns the offset of the latest delivery, or -1. */
    long lastSeen() {
        return lastSeen.get();
    }

    /** Returns whether the consumer has cached so many messages that it has stopped pulling. */
    @SuppressWarnings("deprecation") // The client has no other view of its cache.
    boolean hasStoppedPulling() {
        return consumer.getDefaultMQPushConsumerImpl().getRebalanceImpl().getProcessQueueTable().values().stream()
                .anyMatch(queue -> queue.getMsgCount().get() > consumer.getPullThresholdForQueue());
    }

    @Override
    public void close() {
        consumer.shutdown();
    }
}
