package io.tidemark.scenarios.survivor;

import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.run.Side;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantReadWriteLock;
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
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.heartbeat.MessageModel;
import org.jspecify.annotations.Nullable;

/** The only consumer of a group, with RocketMQ's client in this process and a connection of its own. Owned by one thread. */
final class GroupConsumer implements AutoCloseable {
    enum Kind {
        PUSH,
        ORDERLY,
        BROADCASTING,
        LITE_PULL
    }

    private final Side side;
    private final Distribution release;
    private final Kind kind;
    private final String group;
    private final List<Long> deliveries = new CopyOnWriteArrayList<>();

    /** Each delivery takes the read lock. */
    private final ReentrantReadWriteLock listener = new ReentrantReadWriteLock();

    private @Nullable DefaultMQPushConsumer push;
    private @Nullable DefaultLitePullConsumer lite;
    private Collection<MessageQueue> queues = List.of();
    private CompletableFuture<Void> polling = CompletableFuture.completedFuture(null);
    private volatile boolean closing;

    GroupConsumer(Side side, Distribution release, String name, Kind kind) {
        this.release = release;
        this.side = side;
        this.kind = kind;
        this.group = name + "-" + side.name();
    }

    String group() {
        return group;
    }

    /** Returns the id in the body of each message that the application has received. */
    List<Long> deliveries() {
        return new ArrayList<>(deliveries);
    }

    void start() throws MQClientException {
        if (kind == Kind.LITE_PULL) {
            startLitePull();
            return;
        }
        // Broadcasting consumers would keep their offsets in the user's home. The client reads this once per JVM.
        System.setProperty(
                "rocketmq.client.localOffsetStoreDir",
                side.stage().directory().resolveSibling("broadcast-offsets").toString());
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(group);
        push = consumer;
        configure(consumer);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.setConsumeThreadMin(2);
        consumer.setMessageModel(kind == Kind.BROADCASTING ? MessageModel.BROADCASTING : MessageModel.CLUSTERING);
        consumer.subscribe(side.topic(), "*");
        if (kind == Kind.ORDERLY) {
            consumer.registerMessageListener((MessageListenerOrderly) (messages, context) -> {
                receive(messages);
                return ConsumeOrderlyStatus.SUCCESS;
            });
        } else {
            consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
                receive(messages);
                return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
            });
        }
        consumer.start();
    }

    private void startLitePull() throws MQClientException {
        DefaultLitePullConsumer consumer =
                new DefaultLitePullConsumer(group, release == Distribution.V4_9 ? new LitePullOfVersion4() : null);
        lite = consumer;
        closing = false;
        configure(consumer);
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.start();
        queues = consumer.fetchMessageQueues(side.topic());
        consumer.assign(queues);
        polling = CompletableFuture.runAsync(
                () -> {
                    while (!closing) {
                        receive(consumer.poll(100));
                    }
                },
                work -> new Thread(work, "poll-" + group).start());
    }

    /** A broker of 4.9 lacks the request code of a 5.x lite pull consumer. Its own client sends an ordinary pull with a flag. */
    private static final class LitePullOfVersion4 implements RPCHook {
        @Override
        public void doBeforeRequest(String address, RemotingCommand request) {
            if (request.getCode() == RequestCode.LITE_PULL_MESSAGE) {
                request.setCode(RequestCode.PULL_MESSAGE);
            }
        }

        @Override
        public void doAfterResponse(String address, RemotingCommand request, RemotingCommand response) {}
    }

    /** The timers of heartbeats and commits keep their defaults. */
    private void configure(ClientConfig client) {
        client.setNamesrvAddr(side.stage().nameServer().address());
        client.setClientIP(Installation.HOST);
        client.setInstanceName(group + "-" + System.nanoTime());
        client.setPollNameServerInterval(500);
        client.setMqClientApiTimeout(20_000);
    }

    private void receive(List<MessageExt> messages) {
        listener.readLock().lock();
        try {
            messages.forEach(
                    message -> deliveries.add(ByteBuffer.wrap(message.getBody()).getLong()));
        } finally {
            listener.readLock().unlock();
        }
    }

    /** Makes the application stop processing, while the client goes on pulling into its cache. */
    void block() {
        listener.writeLock().lock();
    }

    void unblock() {
        listener.writeLock().unlock();
    }

    /** Returns the number of messages that a push consumer has pulled and not finished. */
    @SuppressWarnings("deprecation") // the only access to the cache
    long cached() {
        return push == null
                ? 0
                : push.getDefaultMQPushConsumerImpl().getRebalanceImpl().getProcessQueueTable().values().stream()
                        .mapToLong(queue -> queue.getMsgCount().get())
                        .sum();
    }

    /** Sends a push consumer's offsets now. The oneway commits of a shutdown can be lost with its connection. */
    @SuppressWarnings("deprecation") // the only access to the commit timer's work
    void commit() throws MQClientException {
        if (push != null) {
            push.getDefaultMQPushConsumerImpl().persistConsumerOffset();
            // The response shows that the broker has received the commits.
            push.earliestMsgStoreTime(
                    push.fetchSubscribeMessageQueues(side.topic()).iterator().next());
        }
    }

    /** Stops the pulls. The client goes on committing. */
    void suspend() {
        if (push != null) {
            push.suspend();
        } else if (lite != null) {
            lite.pause(queues);
        }
    }

    void resume() {
        if (push != null) {
            push.resume();
        } else if (lite != null) {
            lite.resume(queues);
        }
    }

    /** Moves a lite pull consumer to an offset in each queue. */
    void seek(long offset) throws MQClientException {
        if (lite == null) {
            throw new IllegalStateException(group + " has no lite pull consumer");
        }
        for (MessageQueue queue : queues) {
            lite.seek(queue, offset);
        }
    }

    /** Shuts the client down, which commits its offsets. A push consumer can be started again. */
    @Override
    public void close() {
        if (push != null) {
            push.shutdown();
        } else if (lite != null) {
            closing = true;
            polling.join();
            lite.shutdown();
        }
    }
}
