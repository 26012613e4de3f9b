package io.tidemark.testkit.cluster;

import static org.awaitility.Awaitility.await;

import io.tidemark.client.OutcomeUnknownException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Commits positions that no client reads, to make the table large. */
public final class Filler {

    /** Positions per commit. */
    private static final int BATCH = 1_000;

    /** Nineteen digits, so that the published file grows with it. */
    private static final long OFFSET = 1_000_000_000_000_000_000L;

    private static final int GROUP_LENGTH = 120;
    private static final int USUAL_QUEUES = 8;

    private Filler() {}

    /** Commits positions in typical rows: one group with a few queues of one topic. */
    public static void inUsualRows(LocalCluster cluster, int positions) {
        commit(cluster, positions, i -> PositionKey.of("", "filler", "group-" + i / USUAL_QUEUES, i % USUAL_QUEUES));
    }

    /** Commits positions in long rows, which are large in the file and small in memory. */
    public static void inLongRows(LocalCluster cluster, int positions) {
        commit(cluster, positions, i -> PositionKey.of("", "filler", "row-" + i / BATCH, i % BATCH));
    }

    /** Commits each position in its own row with long names, which takes several hundred bytes of memory. */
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
                        .ignoreException(OutcomeUnknownException.class) // a repeated commit is harmless
                        .until(() -> client.commitAll(batch) > 0);
            }
        }
    }
}
