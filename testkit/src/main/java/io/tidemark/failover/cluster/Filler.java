package io.tidemark.failover.cluster;

import static org.awaitility.Awaitility.await;

import io.tidemark.client.OutcomeUnknownException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Positions that nobody reads: they make the table large. */
public final class Filler {

    /** Of one commit. */
    private static final int BATCH = 1_000;

    /** Nineteen digits, so that the published file grows with it. */
    private static final long OFFSET = 1_000_000_000_000_000_000L;

    private static final int GROUP_LENGTH = 120;
    private static final int USUAL_QUEUES = 8;

    private Filler() {}

    /** Commits so many positions as consumers have them: a group with a few queues of a topic in each row. */
    public static void inUsualRows(LocalCluster cluster, int positions) {
        commit(cluster, positions, i -> PositionKey.of("", "filler", "group-" + i / USUAL_QUEUES, i % USUAL_QUEUES));
    }

    /** Commits so many positions in long rows: they take room in the file and little in memory. */
    public static void inLongRows(LocalCluster cluster, int positions) {
        commit(cluster, positions, i -> PositionKey.of("", "filler", "row-" + i / BATCH, i % BATCH));
    }

    /** Commits so many positions in rows of their own with long names: each takes some hundred bytes of memory. */
    public static void inOwnRows(LocalCluster cluster, int positions) {
        commit(cluster, positions, i -> {
            String number = Integer.toString(i);
            return PositionKey.of("", "filler", number + "x".repeat(GROUP_LENGTH - number.length()), 0);
        });
    }

    /** The i-th key. */
    @FunctionalInterface
    private interface Keys {
        PositionKey key(int i);
    }

    private static void commit(LocalCluster cluster, int positions, Keys keys) {
        try (TidemarkClient client = cluster.client()) {
            for (int from = 0; from < positions; from += BATCH) {
                List<Position> batch = IntStream.range(from, Math.min(positions, from + BATCH))
                        .mapToObj(i -> new Position(keys.key(i), OFFSET + i))
                        .toList();
                await("a batch is committed")
                        .atMost(ClusterNode.PATIENCE)
                        .pollDelay(Duration.ZERO)
                        .pollInSameThread()
                        .ignoreException(OutcomeUnknownException.class) // twice does no harm
                        .until(() -> client.commitAll(batch) > 0);
            }
        }
    }
}
