package io.tidemark.scenarios.month;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.rocketmq.Installation;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.MessageExt;

/** One running consumer with RocketMQ's Java client, which commits at its default intervals. */
final class Application implements AutoCloseable {

    enum Kind {
        PUSH,
        ORDERLY,
        POP,
        LITE_PULL
    }

    private final Runnable shutdown;

    /** @param listener takes a body, and returns whether it was processed */
    Application(
            String nameServer, String group, Kind kind, List<String> topics, String tags, Predicate<String> listener)
            throws MQClientException {
        Predicate<List<MessageExt>> process = messages ->
                messages.stream().allMatch(message -> listener.test(new String(message.getBody(), US_ASCII)));
        if (kind == Kind.LITE_PULL) {
            DefaultLitePullConsumer client = configured(new DefaultLitePullConsumer(group), nameServer, group);
            client.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
            for (String topic : topics) {
                client.subscribe(topic, tags);
            }
            shutdown = poll(client, process);
            return;
        }
        DefaultMQPushConsumer client = configured(new DefaultMQPushConsumer(group), nameServer, group);
        client.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        client.setConsumeThreadMin(2);
        client.setClientRebalance(kind != Kind.POP);
        for (String topic : topics) {
            client.subscribe(topic, tags);
        }
        if (kind == Kind.ORDERLY) {
            client.registerMessageListener((MessageListenerOrderly) (messages, context) -> process.test(messages)
                    ? ConsumeOrderlyStatus.SUCCESS
                    : ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT);
        } else {
            client.setMaxReconsumeTimes(1);
            client.registerMessageListener((MessageListenerConcurrently) (messages, context) -> process.test(messages)
                    ? ConsumeConcurrentlyStatus.CONSUME_SUCCESS
                    : ConsumeConcurrentlyStatus.RECONSUME_LATER);
        }
        client.start();
        shutdown = client::shutdown;
    }

    private static <T extends ClientConfig> T configured(T client, String nameServer, String group) {
        client.setNamesrvAddr(nameServer);
        client.setClientIP(Installation.HOST);
        // The same id at each start, so that a broker that still lists the stopped consumer gives it no queues of its
        // own.
        client.setInstanceName(group);
        client.setMqClientApiTimeout(20_000);
        // With the two threads of a small host, several requests 220 at once block the client's own calls until each
        // times out.
        client.setClientCallbackExecutorThreads(8);
        client.setPollNameServerInterval(2_000);
        client.setHeartbeatBrokerInterval(2_000);
        return client;
    }

    /** Starts a lite pull consumer and its polling, and returns what ends both. */
    private static Runnable poll(DefaultLitePullConsumer client, Predicate<List<MessageExt>> process)
            throws MQClientException {
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        client.start();
        CompletableFuture<Void> poller = CompletableFuture.runAsync(
                () -> {
                    while (!closed.isDone()) {
                        if (!process.test(client.poll(200))) {
                            throw new IllegalStateException("a lite pull consumer cannot fail a message");
                        }
                    }
                },
                task -> new Thread(task, "poll-" + client.getConsumerGroup()).start());
        return () -> {
            closed.complete(true);
            poller.join();
            client.shutdown();
        };
    }

    @Override
    public void close() {
        shutdown.run();
    }
}
