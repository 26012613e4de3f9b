package io.tidemark.scenarios.chaos;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.scenarios.traffic.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageExt;

/**
 * The producer and three groups of a chaos run. Owned by one thread.
 *
 * <p>One group has RocketMQ's push consumer. Its messages are <em>protected</em> once the brokers have had them and their
 * commit for {@link #GRACE} without a fault. The harness commits synchronously for the other two groups, so they must resume
 * exactly. No expectation comes from Tidemark or from the plug-in's status.
 */
final class Clients {

    /** The longest time that the manual gives a commit to become durable. A stock broker takes 5 to 60 s. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    /** Commits one more message before each failover. It has a backlog, so it also moves on a slave. */
    private static final String SLOW_GROUP = "slow";

    /** Commits once, at the start. */
    private static final String IDLE_GROUP = "idle";

    private static final long FIRST_COMMIT = 5;
    private static final int FIRST_MESSAGES = 40;
    private static final int PULL_SIZE = 32;

    private final Site site;
    private final Traffic traffic;
    private final Trickle trickle;
    private final Ledger ledger = new Ledger();
    private final List<Outcome.Query> queries = new ArrayList<>();

    /** By queue, the offset below which the ledger has protected the messages. */
    private Map<Integer, Long> protectedOffsets = Map.of();

    /** By queue, the ends that the last master had {@link #GRACE} before its fault. */
    private Map<Integer, Long> settledEnds = Map.of();

    private long slowOffset = FIRST_COMMIT;

    /** Starts the consumer, and gives each group an offset. */
    Clients(Stage stage, Site site) throws Exception {
        this.site = site;
        site.createGroup(SLOW_GROUP);
        site.createGroup(IDLE_GROUP);
        this.traffic = site.traffic();
        this.trickle = stage.own(new Trickle(traffic.producer(), Duration.ofMillis(50)));
        Broker master = site.awaitHealthy();
        traffic.producer().send(FIRST_MESSAGES);
        traffic.consumer().start();
        master.process().await("the first messages arrive", () -> journal().size() >= FIRST_MESSAGES);
        commit(master, IDLE_GROUP, FIRST_COMMIT);
        commit(master, SLOW_GROUP, FIRST_COMMIT);
    }

    String topic() {
        return traffic.topic();
    }

    /** Sends messages, and waits until the consumer keeps up with them. */
    void flow(Broker master) throws IOException {
        trickle.flow();
        consume(master);
    }

    void pauseProducer() {
        trickle.pause();
    }

    /**
     * Protects the commits that a broker has now, and kills the consumer after {@link #GRACE}. A consumer that survived a
     * failover would hide stale offsets.
     */
    void leave(Broker master) throws IOException, InterruptedException {
        commit(master, SLOW_GROUP, ++slowOffset);
        settledEnds = master.admin().ends(traffic.topic(), Traffic.QUEUES);
        protect(master, committed(master));
    }

    /**
     * As {@link #leave}, for a slave whose master is about to return. That master may write the delayed messages of its last
     * {@link #GRACE} to the topic again, and no commit on the slave covers those new copies.
     */
    void leaveSlave(Broker slave) throws IOException, InterruptedException {
        commit(slave, SLOW_GROUP, ++slowOffset);
        Map<Integer, Long> committed = new TreeMap<>(committed(slave));
        if (traffic.producer().workload() == Workload.DELAYED) {
            committed.replaceAll((queueId, offset) -> Math.min(offset, settledEnds.getOrDefault(queueId, 0L)));
        }
        protect(slave, committed);
    }

    private void protect(Broker broker, Map<Integer, Long> committed) throws IOException, InterruptedException {
        List<Long> ids = idsBelow(broker, committed);
        site.awaitLogOf(broker);
        Thread.sleep(GRACE.toMillis());
        traffic.consumer().kill();
        ledger.read(journal());
        ledger.pass(ids);
        ledger.protect(ids);
        protectedOffsets = committed;
    }

    /** Queries the offsets of the synchronous groups, as their starting consumers would. */
    void query(Broker broker) {
        query(broker, SLOW_GROUP, slowOffset);
        query(broker, IDLE_GROUP, FIRST_COMMIT);
    }

    /** Starts the consumer unless it runs, and waits until it has committed the messages that the broker has now. */
    void consume(Broker broker) throws IOException {
        if (!traffic.consumer().process().process().isAlive()) {
            traffic.consumer().start();
        }
        Map<Integer, Long> ends = broker.admin().ends(traffic.topic(), Traffic.QUEUES);
        broker.process().await("the consumer commits " + ends + " to " + broker, () -> {
            Map<Integer, Long> committed = committed(broker);
            return ends.entrySet().stream().allMatch(end -> committed.getOrDefault(end.getKey(), 0L) >= end.getValue());
        });
    }

    /** Stops the producer, lets the consumer finish, and compares its journal with the whole log. */
    Tally drain(Broker master) throws IOException, InterruptedException {
        trickle.pause();
        return traffic.drain(master);
    }

    /** Returns the observations since the last call. */
    Outcome takeOutcome(Broker master, Set<Cause> causes) throws IOException {
        query(master);
        List<Long> ids = idsBelow(master, committed(master));
        ledger.read(journal());
        ledger.pass(ids);
        Outcome outcome = new Outcome(ledger.takeCounts(), List.copyOf(queries), site.takeWarnings(), causes);
        queries.clear();
        if (!outcome.queries().stream().allMatch(Outcome.Query::isExact)) {
            // Otherwise the following faults would fail for the same lost commit.
            commit(master, SLOW_GROUP, slowOffset);
            commit(master, IDLE_GROUP, FIRST_COMMIT);
        }
        return outcome;
    }

    private void query(Broker broker, String group, long committed) {
        broker.process().await(broker + " returns the offset of " + group, () -> {
            queries.add(new Outcome.Query(group, committed, broker.admin().queryOffset(traffic.topic(), group, 0)));
            return true;
        });
    }

    private void commit(Broker broker, String group, long offset) {
        broker.process().await(broker + " acknowledges a commit of " + group, () -> {
            broker.admin().commit(traffic.topic(), group, 0, offset);
            return true;
        });
    }

    private Map<Integer, Long> committed(Broker broker) throws IOException {
        return broker.admin().offsets(traffic.topic(), traffic.group());
    }

    private List<Long> journal() throws IOException {
        return traffic.consumer().journal().consumed();
    }

    /** Reads the messages between the protected offsets and the given ones. */
    private List<Long> idsBelow(Broker broker, Map<Integer, Long> offsets) throws IOException {
        List<Long> ids = new ArrayList<>();
        if (!site.side().hasPlugin()) {
            // A stock site protects nothing, and its queues may be corrupt.
            return ids;
        }
        for (Map.Entry<Integer, Long> queue :
                broker.admin().ends(traffic.topic(), Traffic.QUEUES).entrySet()) {
            long end = Math.min(queue.getValue(), offsets.getOrDefault(queue.getKey(), 0L));
            // Overlaps the last read, because new messages may have replaced a lost tail.
            long next = Math.max(0, protectedOffsets.getOrDefault(queue.getKey(), 0L) - PULL_SIZE);
            while (next < end) {
                int count = (int) Math.min(PULL_SIZE, end - next);
                List<MessageExt> messages = broker.admin()
                        .pull(traffic.topic(), MixAll.TOOLS_CONSUMER_GROUP, queue.getKey(), next, count, false);
                if (messages.isEmpty() || messages.get(0).getQueueOffset() != next) {
                    throw new IOException(
                            "RocketMQ has corrupted queue %d of %s at offset %d, so the run cannot continue"
                                    .formatted(queue.getKey(), broker, next));
                }
                messages.forEach(message -> ids.add(Long.parseLong(new String(message.getBody(), US_ASCII))));
                next += messages.size();
            }
        }
        return ids;
    }
}
