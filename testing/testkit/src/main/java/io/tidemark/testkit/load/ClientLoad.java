package io.tidemark.testkit.load;

import io.tidemark.client.OutcomeUnknownException;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/**
 * Writers and readers, each with its own thread, that keep running while nodes stop and start. A client stays with one node
 * until that node does not respond or cannot serve. The seed determines the operations, and the cluster their timing. The
 * thread that started the load ends it.
 */
public final class ClientLoad implements AutoCloseable {

    /** Several groups, so that some clients observe the cluster at all times. */
    private static final int GROUPS_IN_STEP = 4;

    private final LocalCluster cluster;
    private final String topic;
    private final LoadShape shape;
    private final Observations observations;
    private final Random random;
    private final List<Writer> writers = new ArrayList<>();
    private final List<Reader> readers = new ArrayList<>();
    private final PipeliningClient pipelining;
    private final ClientThreads threads = new ClientThreads();

    /** The number of results that each client has received. */
    private final List<AtomicLong> told = new ArrayList<>();

    /** Positions of the pipelining client and of writers that have ended before the others. */
    private final List<PositionKey> further = new ArrayList<>();

    private int loyal;
    private volatile boolean readersRoam = true;
    private volatile boolean ended;

    private ClientLoad(LocalCluster cluster, String topic, LoadShape shape, Observations observations, Random random) {
        this.cluster = cluster;
        this.topic = topic;
        this.shape = shape;
        this.observations = observations;
        this.random = random;
        PositionKey key = PositionKey.of("", topic, PipeliningClient.NAME, 0);
        this.pipelining = new PipeliningClient(key, cluster::nodes, observations, child(random));
        further.add(key);
    }

    /** One operation of a client. */
    @FunctionalInterface
    private interface Step {
        void take() throws TidemarkException;
    }

    /**
     * Starts the load. The first writer connects to the first node, the second to the second, and so on.
     *
     * @param topic the topic of all positions; it must have no commits yet
     */
    public static ClientLoad start(
            LocalCluster cluster, String topic, LoadShape shape, Observations observations, Random random) {
        ClientLoad load = new ClientLoad(cluster, topic, shape, observations, random);
        List<PositionKey> all = new ArrayList<>();
        for (int i = 0; i < shape.writers(); i++) {
            String name = "writer-" + i;
            List<PositionKey> own = new ArrayList<>();
            for (int queue = 0; queue < shape.queuesOfWriter(); queue++) {
                own.add(PositionKey.of("", topic, name, queue));
            }
            all.addAll(own);
            load.writers.add(new Writer(name, own, observations, load.connection(i, random), child(random)));
        }
        for (int i = 0; i < shape.readers(); i++) {
            load.readers.add(new Reader("reader-" + i, all, observations, load.connection(i, random), child(random)));
        }
        load.begin();
        return load;
    }

    /**
     * Starts additional clients that stay with one node despite errors. They share this load's history, but the caller ends
     * them.
     */
    public LoyalClients loyalTo(ClusterNode node, int clients) {
        LoyalClients begun = new LoyalClients(node, observations);
        for (int i = 0; i < clients; i++) {
            String name = "loyal-" + loyal++;
            PositionKey key = PositionKey.of("", topic, name, 0);
            further.add(key);
            begun.begin(name, key, child(random));
        }
        begun.awaitTold(0);
        return begun;
    }

    /** After this returns, a client opens a connection only after an error. */
    public void keepConnections() {
        readersRoam = false;
        awaitEachTold(); // a client may still have left its node after the previous read
        awaitEachTold();
    }

    /** All positions that its clients commit to. */
    public List<PositionKey> positions() {
        List<PositionKey> keys = new ArrayList<>(readers.get(0).keys());
        keys.addAll(further);
        return keys;
    }

    /** Waits until this many further commits are acknowledged. */
    public void awaitAcknowledged(int more) {
        long enough = observations.acknowledged() + more;
        await(more + " more acknowledged commits", () -> observations.acknowledged() >= enough);
    }

    /** As {@link #awaitAcknowledged}, and returns the time that it took. */
    public Duration timeOfCommits(int more) {
        long began = System.nanoTime();
        awaitAcknowledged(more);
        return Duration.ofNanos(System.nanoTime() - began);
    }

    /** Waits until this many commits, and as many linearizable queries, have succeeded since the start. */
    public void awaitSeen(long each) {
        await(
                each + " acknowledged commits and completed queries since the round began",
                () -> Math.min(observations.acknowledged(), observations.completed()) >= each);
    }

    /** Waits until every request that is now in flight has a result or has timed out. */
    public void awaitEachTold() {
        List<Long> enough = told.stream().map(times -> times.get() + 1).toList();
        await("a response to each client", () -> eachWasTold(enough));
    }

    private boolean eachWasTold(List<Long> times) {
        return IntStream.range(0, times.size()).allMatch(i -> told.get(i).get() >= times.get(i));
    }

    private void await(String what, Callable<Boolean> isThere) {
        Awaitility.await(what)
                .atMost(ClusterNode.PATIENCE)
                .pollInterval(Duration.ofMillis(5))
                .failFast("a client failed", threads::hasFailed)
                .until(isThere);
    }

    /**
     * Ends the load. It reads every position, commits to every position once more, and reads them through each node; all of
     * that must succeed. No request is in flight when this returns.
     */
    public void finish() {
        end();
        readAllThrough(cluster.nodes().get(0));
        for (Writer writer : writers) {
            untilResponse(writer::commitAll, writer::leave);
        }
        cluster.nodes().forEach(this::readAllThrough);
        closeClients();
    }

    private void readAllThrough(ClusterNode node) {
        Random any = new Random(0);
        try (RoamingConnection connection = new RoamingConnection(() -> List.of(node), node, any);
                Reader last = new Reader("last-reader", positions(), observations, connection, any)) {
            untilResponse(last::readAll, last::leave);
        }
    }

    /** Ends the load without final checks. */
    @Override
    public void close() {
        end();
        closeClients();
    }

    private void begin() {
        long begun = System.nanoTime();
        for (int i = 0; i < writers.size(); i++) {
            Writer writer = writers.get(i);
            begin("writer", writer::commit, writer::leave, stepNanos(begun, i));
        }
        for (int i = 0; i < readers.size(); i++) {
            Reader reader = readers.get(i);
            begin("reader", () -> reader.read(readersRoam), reader::leave, stepNanos(begun, i));
        }
        begin(PipeliningClient.NAME, () -> pipelining.commitAndRead(readersRoam), pipelining::close, begun);
    }

    private void begin(String name, Step step, Runnable leave, long stepNanos) {
        AtomicLong times = new AtomicLong();
        told.add(times);
        Step counted = () -> {
            try {
                step.take();
            } finally {
                times.incrementAndGet();
            }
        };
        threads.start(name, () -> repeat(counted, leave, stepNanos));
    }

    /** Returns the time of the first step of this client's group. The groups are spread evenly over one pause. */
    private long stepNanos(long begun, int client) {
        return begun + client % GROUPS_IN_STEP * shape.pause().toNanos() / GROUPS_IN_STEP;
    }

    private void repeat(Step step, Runnable leave, long stepNanos) {
        while (!ended) {
            try {
                step.take();
                LockSupport.parkNanos(pauseNanos(stepNanos));
            } catch (TidemarkException e) {
                // The error is already recorded.
                if (!isServing(e)) {
                    leave.run();
                }
                LockSupport.parkNanos(shape.pauseAfterError().toNanos());
            }
        }
    }

    private long pauseNanos(long stepNanos) {
        long pause = shape.pause().toNanos();
        return shape.inStep() ? pause - Math.floorMod(System.nanoTime() - stepNanos, pause) : pause;
    }

    /** Returns whether the client can stay with the node: it responds, and rejects the next request if it cannot serve. */
    private static boolean isServing(TidemarkException failure) {
        return failure instanceof OutcomeUnknownException && failure.getCause() == null;
    }

    private static void untilResponse(Step step, Runnable again) {
        Awaitility.await("the last operations of a round")
                .atMost(ClusterNode.PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> {
                    try {
                        step.take();
                        return true;
                    } catch (TidemarkException e) {
                        again.run();
                        return false;
                    }
                });
    }

    private void end() {
        ended = true;
        threads.join();
    }

    private void closeClients() {
        writers.forEach(Writer::close);
        readers.forEach(Reader::close);
        pipelining.close();
    }

    private RoamingConnection connection(int number, Random random) {
        List<ClusterNode> nodes = cluster.nodes();
        return new RoamingConnection(cluster::nodes, nodes.get(number % nodes.size()), child(random));
    }

    private static Random child(Random random) {
        return new Random(random.nextLong());
    }
}
