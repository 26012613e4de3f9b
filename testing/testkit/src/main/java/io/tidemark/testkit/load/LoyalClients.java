package io.tidemark.testkit.load;

import static org.awaitility.Awaitility.await;

import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.history.OperationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients that stay with one node despite errors, like clients that know no other node. Each has its own thread, alternately
 * commits to its own position and reads it linearizably, and keeps the results. The thread that started them ends them.
 */
public final class LoyalClients implements AutoCloseable {

    private static final long PAUSE_NANOS = Duration.ofMillis(2).toNanos();

    private final ClusterNode node;
    private final Observations observations;
    private final ClientThreads threads = new ClientThreads();
    private volatile boolean ended;

    /** Guarded by this. */
    private final List<Told> told = new ArrayList<>();

    LoyalClients(ClusterNode node, Observations observations) {
        this.node = node;
        this.observations = observations;
    }

    /**
     * An operation that has ended. Times are nanoseconds since the round began.
     *
     * @param served whether it succeeded
     */
    public record Told(OperationKind kind, long askedNanos, long toldNanos, boolean served) {

        public Duration took() {
            return Duration.ofNanos(toldNanos - askedNanos);
        }
    }

    /** One operation of a client. */
    @FunctionalInterface
    private interface Step {
        void take() throws TidemarkException;
    }

    void begin(String name, PositionKey key, Random random) {
        threads.start(name, () -> repeat(name, key, random));
    }

    public ClusterNode node() {
        return node;
    }

    /** Waits for the result of an operation that began at or after this time. */
    public void awaitTold(long sinceNanos) {
        await("a response from " + node)
                .atMost(ClusterNode.PATIENCE)
                .failFast("a client failed", threads::hasFailed)
                .until(() -> !toldSince(sinceNanos).isEmpty());
    }

    /** Returns the results so far of operations that began at or after this time. */
    public synchronized List<Told> toldSince(long nanos) {
        return told.stream().filter(one -> one.askedNanos >= nanos).toList();
    }

    /** Ends the clients. No request is in flight when this returns. */
    @Override
    public void close() {
        ended = true;
        threads.join();
    }

    private void repeat(String name, PositionKey key, Random random) {
        List<PositionKey> keys = List.of(key);
        try (RoamingConnection connection = new RoamingConnection(() -> List.of(node), node, random);
                Writer writer = new Writer(name, keys, observations, connection, random);
                Reader reader = new Reader(name, keys, observations, connection, random)) {
            while (!ended) {
                tell(OperationKind.COMMIT, writer::commit, connection);
                tell(OperationKind.QUERY, reader::readOne, connection);
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private void tell(OperationKind kind, Step step, RoamingConnection connection) {
        long asked = observations.elapsedNanos();
        boolean served = true;
        try {
            step.take();
        } catch (TidemarkException e) {
            served = false; // the error is in the observations
            connection.leave();
        }
        add(new Told(kind, asked, observations.elapsedNanos(), served));
    }

    private synchronized void add(Told one) {
        told.add(one);
    }
}
