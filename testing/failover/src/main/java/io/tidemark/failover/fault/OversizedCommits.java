package io.tidemark.failover.fault;

import io.tidemark.client.NoSpaceException;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.cluster.ClusterNode;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Sends each of some nodes, once per second, a commit with more new positions than their {@code positionsMax}. */
final class OversizedCommits implements AutoCloseable {

    /** The nodes' setting. It leaves room for the load of all rounds. */
    static final int POSITIONS_MAX = 20_000;

    private final List<Position> positions = IntStream.rangeClosed(0, POSITIONS_MAX)
            .mapToObj(i -> new Position(PositionKey.of("", "oversized", "group-" + i / 100, i % 100), 1))
            .toList();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger rejected = new AtomicInteger();

    OversizedCommits(List<ClusterNode> nodes) {
        Future<?> unused = thread.scheduleWithFixedDelay(() -> nodes.forEach(this::send), 1, 1, TimeUnit.SECONDS);
    }

    private void send(ClusterNode node) {
        try (TidemarkConnection connection = node.connect()) {
            connection.commit(positions);
        } catch (TidemarkException e) {
            // Other errors come from elections, whose cost the fault measures.
            rejected.addAndGet(e instanceof NoSpaceException ? 1 : 0);
        }
    }

    /** Returns the number of commits that were rejected for a full table. */
    int rejected() {
        return rejected.get();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
