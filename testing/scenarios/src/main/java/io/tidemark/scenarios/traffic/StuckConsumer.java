package io.tidemark.scenarios.traffic;

import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.NameServer;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;

/** A push consumer with RocketMQ's default timers, which finishes no message until it is released. */
public final class StuckConsumer implements AutoCloseable {
    public final DefaultMQPushConsumer client;
    public final Set<Long> received = ConcurrentHashMap.newKeySet();
    public final CompletableFuture<Boolean> stuck = new CompletableFuture<>();
    public final CompletableFuture<Boolean> released = new CompletableFuture<>();

    public StuckConsumer(NameServer nameServer, String topic, String group) throws MQClientException {
        client = new DefaultMQPushConsumer(group);
        client.setNamesrvAddr(nameServer.address());
        client.setClientIP(Installation.HOST);
        client.setInstanceName(group + "-" + System.nanoTime());
        // The default on two cores. Each reset blocks one of these threads, which also complete requests.
        client.setClientCallbackExecutorThreads(2);
        client.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        client.setConsumeThreadMin(1);
        client.subscribe(topic, "*");
        client.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            stuck.complete(true);
            released.join();
            messages.forEach(message -> received.add(Traffic.idOf(message)));
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        client.start();
    }

    @Override
    public void close() {
        released.complete(true);
        client.shutdown();
    }
}
