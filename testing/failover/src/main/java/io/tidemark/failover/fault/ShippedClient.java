package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.load.ClientThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * A consumer that commits through {@link TidemarkClient}, as users do. The round's own clients have one raw connection each,
 * and see it close. This client finds the leader by itself, so a leadership transfer causes no error even if its node stops.
 */
final class ShippedClient implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofMillis(5);

    /** By then it has found the leader. */
    private static final int COMMITS_BEFORE = 10;

    private final Round round;
    private final TidemarkClient client;
    private final ClientThreads threads = new ClientThreads();
    private final AtomicLong acknowledged = new AtomicLong();
    private final List<TidemarkException> errors = new CopyOnWriteArrayList<>();
    private volatile boolean ended;

    /** The longest time between two acknowledged commits. */
    private final AtomicLong gapNanos = new AtomicLong();

    private ShippedClient(Round round) {
        this.round = round;
        this.client = round.cluster().clientBuilder().build();
    }

    /** Starts the client, and returns once it has committed. */
    static ShippedClient begin(Round round) {
        ShippedClient begun = new ShippedClient(round);
        begun.threads.start("shipped-client", begun::commitOn);
        try {
            begun.awaitAcknowledged(COMMITS_BEFORE);
        } catch (RuntimeException e) {
            begun.close();
            throw e;
        }
        return begun;
    }

    /** It is still served, and has had no error unless the machine may be busy. */
    void requireNoErrors() {
        awaitAcknowledged(1);
        round.requireStableLeadership(errors.isEmpty(), "errors of the shipped client, expected none: " + errors);
    }

    /** Requires that it is still served, and adds its longest gap to the round's result. */
    void reportGap() {
        awaitAcknowledged(1);
        round.prove("the Java client's gap was %d ms"
                .formatted(Duration.ofNanos(gapNanos.get()).toMillis()));
    }

    @Override
    public void close() {
        ended = true;
        try (client) {
            threads.join();
        }
    }

    private void awaitAcknowledged(int more) {
        long enough = acknowledged.get() + more;
        await("commits of the shipped client").atMost(ClusterNode.PATIENCE).until(() -> acknowledged.get() >= enough);
    }

    private void commitOn() {
        long lastNanos = 0;
        for (long offset = 0; !ended; offset++) {
            try {
                // After an unknown outcome, the client holds a position's next offset back for its settle time.
                PositionKey key = PositionKey.of("", "shipped", "client", errors.size() % 1_000);
                client.commit(new Position(key, offset));
                long now = System.nanoTime();
                if (acknowledged.get() >= COMMITS_BEFORE) {
                    gapNanos.accumulateAndGet(now - lastNanos, Math::max);
                }
                lastNanos = now;
                acknowledged.incrementAndGet();
            } catch (TidemarkException e) {
                errors.add(e);
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }
}
