package io.tidemark.scenarios.traffic;

import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.NameServer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.client.producer.TransactionMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.jspecify.annotations.Nullable;

/**
 * Sends numbered messages to one topic, from this process. One thread owns it. A failed send is never repeated, so no
 * number is in the log twice.
 */
public final class Producer implements AutoCloseable {

    public static final int MESSAGES_PER_SECOND = 200;

    /** After a stall, the sender catches up on this much at most, so that no burst follows an outage. */
    private static final long CATCH_UP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final DefaultMQProducer client;
    private final String topic;
    private final Workload workload;
    private final AtomicLong nextId = new AtomicLong();
    private final AtomicInteger failures = new AtomicInteger();
    private volatile String lastFailure = "none";
    private volatile long firstOpenId = Long.MAX_VALUE;
    private volatile int perSecond = MESSAGES_PER_SECOND;
    private volatile boolean sending;
    private @Nullable Thread sender;

    /** Connects a producer of plain messages without sending. */
    public Producer(NameServer nameServer, String topic) throws MQClientException {
        this(nameServer, topic, Workload.PLAIN);
    }

    /** Connects without sending. */
    public Producer(NameServer nameServer, String topic, Workload workload) throws MQClientException {
        this.topic = topic;
        this.workload = workload;
        String group = "producer-of-" + topic;
        client = workload.isTransactional() ? committing(group) : new DefaultMQProducer(group);
        client.setNamesrvAddr(nameServer.address());
        client.setClientIP(Installation.HOST);
        client.setMqClientApiTimeout(20_000);
        client.setPollNameServerInterval(500);
        client.setRetryTimesWhenSendFailed(0);
        client.setSendMsgTimeout(10_000);
        client.start();
    }

    public Workload workload() {
        return workload;
    }

    /** Sets the messages per second of the background sends, in place of {@link #MESSAGES_PER_SECOND}. */
    public void setRate(int perSecond) {
        this.perSecond = perSecond;
    }

    /** Starts to send in the background. Failed sends are counted. */
    public void start() {
        sending = true;
        sender = new Thread(this::sendSteadily, "producer-of-" + topic);
        sender.setDaemon(true);
        sender.start();
    }

    /** Stops the background sends, and waits for the one in flight. */
    public void stop() throws InterruptedException {
        sending = false;
        if (sender != null) {
            sender.join();
        }
    }

    /** Sends messages now, spread over the queues, and returns their ids. */
    public List<Long> send(int count) throws Exception {
        return send(count, Traffic.TAG);
    }

    /** As {@link #send(int)}, for messages that a withholding consumer does not acknowledge. */
    public List<Long> sendWithheld(int count) throws Exception {
        return send(count, ConsumerArguments.WITHHOLD_TAG);
    }

    /** Sets whether checks leave the transactions open that are sent from now on. With false, they commit all. */
    public void keepOpen(boolean open) {
        firstOpenId = open ? nextId.get() : Long.MAX_VALUE;
    }

    /** Returns the number of background sends that have failed. */
    public int failures() {
        return failures.get();
    }

    public String lastFailure() {
        return lastFailure;
    }

    @Override
    public void close() {
        sending = false;
        client.shutdown();
    }

    private List<Long> send(int count, String tag)
            throws MQClientException, RemotingException, MQBrokerException, InterruptedException {
        List<Long> ids = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            long id = nextId.getAndIncrement();
            Message message = workload.message(topic, tag, id);
            if (workload.isTransactional()) {
                client.sendMessageInTransaction(message, null);
            } else {
                client.send(message);
            }
            ids.add(id);
        }
        return ids;
    }

    private TransactionMQProducer committing(String group) {
        TransactionMQProducer producer = new TransactionMQProducer(group);
        // A restarted broker can send its checks only after a heartbeat.
        producer.setHeartbeatBrokerInterval(1_000);
        producer.setTransactionListener(new TransactionListener() {
            @Override
            public LocalTransactionState executeLocalTransaction(Message message, Object argument) {
                return workload == Workload.CHECKED
                        ? LocalTransactionState.UNKNOW
                        : LocalTransactionState.COMMIT_MESSAGE;
            }

            @Override
            public LocalTransactionState checkLocalTransaction(MessageExt message) {
                return Traffic.idOf(message) >= firstOpenId
                        ? LocalTransactionState.UNKNOW
                        : LocalTransactionState.COMMIT_MESSAGE;
            }
        });
        return producer;
    }

    private void sendSteadily() {
        long due = System.nanoTime();
        while (sending) {
            try {
                send(1, Traffic.TAG);
            } catch (MQClientException | RemotingException | MQBrokerException | InterruptedException e) {
                lastFailure = e.toString();
                failures.incrementAndGet();
            }
            due = Math.max(due + TimeUnit.SECONDS.toNanos(1) / perSecond, System.nanoTime() - CATCH_UP_NANOS);
            LockSupport.parkNanos(due - System.nanoTime());
        }
    }
}
