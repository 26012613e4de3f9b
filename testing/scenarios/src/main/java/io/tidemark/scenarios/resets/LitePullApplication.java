package io.tidemark.scenarios.resets;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.NameServer;
import io.tidemark.scenarios.traffic.Traffic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.rebalance.AllocateMessageQueueAveragely;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;

/** An application with RocketMQ's lite pull consumer, which commits automatically at the default intervals. Thread-safe. */
final class LitePullApplication implements AutoCloseable {
    final DefaultLitePullConsumer client;

    private final String topic;
    private final Queue<Long> received = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private final Thread poller = new Thread(this::poll, "lite-pull-application");
    private volatile Duration messageTime = Duration.ZERO;

    LitePullApplication(NameServer nameServer, String topic, String group) {
        this.topic = topic;
        client = new DefaultLitePullConsumer(group);
        client.setNamesrvAddr(nameServer.address());
        client.setClientIP(Installation.HOST);
        client.setInstanceName(group + "-" + System.nanoTime());
        client.setHeartbeatBrokerInterval(1_000);
        client.setPollNameServerInterval(500);
    }

    /** Makes the application spend half a second on each message, so that the client fetches far ahead of it. */
    void slowDown() {
        messageTime = Duration.ofMillis(500);
    }

    /** Starts as a member of the group, which shares the queues. */
    void speedUp() {
        messageTime = Duration.ZERO;
    }

    void subscribe() throws MQClientException {
        client.subscribe(topic, Traffic.TAG);
        client.start();
        poller.start();
    }

    /**
     * Starts as the group's only member. A broker that handles a heartbeat after its connection has closed lists the stopped consumer for
     * two more minutes, and that consumer would keep half of the queues.
     */
    void subscribeAlone() throws MQClientException {
        client.setAllocateMessageQueueStrategy(new AllocateMessageQueueAveragely() {
            @Override
            public List<MessageQueue> allocate(String group, String id, List<MessageQueue> queues, List<String> ids) {
                return queues;
            }
        });
        subscribe();
    }

    /** Starts with all of a broker's queues, but fetches nothing until {@link #resume}. */
    void assign(Broker broker) throws MQClientException {
        List<MessageQueue> queues = queuesOn(broker);
        client.assign(queues);
        // A client that fetched before a seek would first ask for the group's offset.
        client.pause(queues);
        client.start();
        poller.start();
    }

    /** Assigns all queues, from which the client at once begins to fetch. */
    void assignWithoutPolling(Broker broker) throws MQClientException {
        client.assign(queuesOn(broker));
        client.start();
    }

    void startPolling() {
        poller.start();
    }

    private List<MessageQueue> queuesOn(Broker broker) {
        return IntStream.range(0, Traffic.QUEUES)
                .mapToObj(queueId -> new MessageQueue(topic, broker.name(), queueId))
                .toList();
    }

    /** Returns the offsets that the client commits, by queue id. */
    Map<Integer, Long> commits() {
        Map<Integer, Long> commits = new TreeMap<>();
        client.getOffsetStore()
                .cloneOffsetTable(topic)
                .forEach((queue, offset) -> commits.put(queue.getQueueId(), offset));
        return commits;
    }

    void seek(long offset) throws MQClientException {
        for (MessageQueue queue : client.assignment()) {
            client.seek(queue, offset);
        }
    }

    void resume() throws MQClientException {
        client.resume(client.assignment());
    }

    /** Returns the number of the topic's queues whose offsets the client has. */
    int queues() {
        return client.getOffsetStore().cloneOffsetTable(topic).size();
    }

    /** Returns the id of each message that the application has finished. */
    List<Long> received() {
        return List.copyOf(received);
    }

    /** Finishes the messages of the last poll without further delays, and shuts the client down. */
    @Override
    public void close() {
        closed.complete(true);
        try {
            poller.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        client.shutdown();
    }

    private void poll() {
        while (!closed.isDone()) {
            for (MessageExt message : client.poll(100)) {
                closed.copy()
                        .completeOnTimeout(true, messageTime.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
                received.add(Traffic.idOf(message));
            }
        }
    }
}
