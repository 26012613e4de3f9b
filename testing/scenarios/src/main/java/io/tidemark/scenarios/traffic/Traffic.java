package io.tidemark.scenarios.traffic;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.testkit.cluster.Signals;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.common.message.MessageExt;

/** A topic with its producer and the consumer of one group. Owned by one thread. */
public record Traffic(String topic, String group, Producer producer, Consumer consumer) {

    public static final int QUEUES = 4;

    /** The tag of ordinary messages. */
    public static final String TAG = "plain";

    /** How long a message may still arrive after the group's offsets have passed it. */
    private static final Duration REDELIVERY_MAX = Duration.ofSeconds(60);

    /** How long nothing must be delivered before such late duplicates are counted. */
    private static final Duration QUIET = Duration.ofSeconds(3);

    /** Starts consumer and producer, and waits until messages flow. */
    public void start() throws IOException {
        consumer.start();
        producer.start();
        awaitFlow();
    }

    /** Waits until the consumer has received another half second's worth of messages. */
    public void awaitFlow() throws IOException {
        consumer.awaitMore(Producer.MESSAGES_PER_SECOND / 2);
    }

    /** Ends a broker and the consumer with one {@code kill -9}. The producer keeps trying. */
    public void killWith(Broker broker) {
        Signals.send("KILL", consumer.process().process(), broker.process().process());
        consumer.kill();
        broker.kill();
    }

    /** Waits until the group's offsets in a broker are at the ends of the queues, and returns them. */
    public Map<Integer, Long> awaitCaughtUp(Broker broker) throws IOException {
        consumer.process()
                .await(
                        group + " commits the ends of its queues to " + broker,
                        () -> broker.admin()
                                .offsets(topic, group)
                                .equals(broker.admin().ends(topic, QUEUES)));
        return broker.admin().offsets(topic, group);
    }

    /** Stops the producer, lets the consumer finish, and compares its journal with the log of {@code master}. */
    public Tally drain(Broker master) throws IOException, InterruptedException {
        producer.stop();
        awaitCaughtUp(master);
        if (producer.workload() != Workload.PLAIN) {
            return drainSystemTopic(master);
        }
        Set<Long> stored = stored(master);
        if (consumer.protocol() != Protocol.PULL) {
            awaitRedeliveries(stored);
        }
        return Tally.of(stored, consumer.journal().consumed());
    }

    /** Returns the ids of the topic's messages in a broker's log. */
    public Set<Long> stored(Broker broker) throws IOException {
        return new HashSet<>(copies(broker));
    }

    /** As {@link #stored}, with an id for each time that the broker has written the message to the topic. */
    public List<Long> copies(Broker broker) throws IOException {
        return copies(broker, topic, QUEUES);
    }

    /** As {@link #copies(Broker)}, for any topic of numbered messages. */
    public static List<Long> copies(Broker broker, String topic, int queues) throws IOException {
        List<Long> ids = new ArrayList<>();
        for (int queueId = 0; queueId < queues; queueId++) {
            broker.admin().read(topic, queueId).forEach(message -> ids.add(idOf(message)));
        }
        return ids;
    }

    /** Also counts a message as skipped if the broker has accepted it, but never writes it to the topic. */
    private Tally drainSystemTopic(Broker master) throws IOException {
        Workload workload = producer.workload();
        master.process().await(master + " has processed its system topic", () -> !workload.hasBacklog(master));
        Set<Long> accepted = stored(master);
        accepted.addAll(workload.accepted(master, topic));
        awaitRedeliveries(accepted);
        awaitCaughtUp(master);
        return Tally.of(accepted, consumer.journal().consumed());
    }

    /** Returns the number in a message's body. */
    public static long idOf(MessageExt message) {
        return Long.parseLong(new String(message.getBody(), US_ASCII));
    }

    private void awaitRedeliveries(Set<Long> stored) {
        Instant deadline = Instant.now().plus(REDELIVERY_MAX);
        Journal journal = consumer.journal();
        consumer.process().await("the redeliveries to " + group + " end", () -> {
            long lastMillis = journal.deliveries().stream()
                    .mapToLong(Journal.Delivery::epochMillis)
                    .max()
                    .orElse(0);
            boolean quiet = System.currentTimeMillis() - lastMillis >= QUIET.toMillis();
            return (quiet && Tally.of(stored, journal.consumed()).skipped() == 0)
                    || Instant.now().isAfter(deadline);
        });
    }
}
