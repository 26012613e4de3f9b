package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.HistoryResult;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single node with a large, busy table is killed while only its published file has the newest state. */
@Tag("slow")
class RestartFromFileTest {
    private static final String GROUP = "g".repeat(110);
    private static final int BATCH = 1_000;

    /** Enough rows for a file of more than 8 MiB. */
    private static final int ROWS = 40 * BATCH;

    @TempDir
    Path directory;

    private long offset;

    @Test
    void itKeepsItsOffsetsAndItsHistoryWithOrWithoutTheFile() throws Exception {
        try (LocalCluster cluster = new LocalCluster(directory, List.of("127.0.0.1"), NodeJvm.prepared())) {
            cluster.set("flushConsumerOffsetInterval", "1000");
            ClusterNode node = cluster.form();
            try (TidemarkClient client =
                    cluster.clientBuilder().deadline(ClusterNode.PATIENCE).build()) {
                long reset = client.reset(List.of(new Position(PositionKey.of("", "t", "reset", 0), 0)))
                        .revision();
                commitUntilRecorded(client, node);
                node.kill();
                cluster.start();
                node.awaitOutput("starting from file=");
                requireState(client, reset);

                commitUntilRecorded(client, node);
                node.kill();
                Files.writeString(node.consumerOffsets(), "{}");
                cluster.start();
                node.awaitOutput("replaying the log from the last snapshot");
                requireState(client, reset);
            }
        }
    }

    /** Moves all offsets until the last move is in a recorded file, and not in a snapshot. */
    private void commitUntilRecorded(TidemarkClient client, ClusterNode node) {
        await().atMost(ClusterNode.PATIENCE).until(() -> {
            long revision = moveAll(client);
            await().atMost(ClusterNode.PATIENCE)
                    .pollInterval(Duration.ofMillis(1)) // the kill must follow the record closely
                    .ignoreExceptions()
                    .until(() -> node.raftSnapshotIndex() >= revision
                            || Files.readAllLines(node.raftSnapshot().resolveSibling("published"))
                                    .contains("index=" + revision));
            return node.raftSnapshotIndex() < revision;
        });
    }

    private long moveAll(TidemarkClient client) throws TidemarkException {
        offset++;
        long revision = 0;
        for (int from = 0; from < ROWS; from += BATCH) {
            revision = client.commitAll(IntStream.range(from, from + BATCH)
                    .mapToObj(row -> new Position(PositionKey.of("", "t".repeat(110) + row, GROUP, 0), offset))
                    .toList());
        }
        return revision;
    }

    private void requireState(TidemarkClient client, long reset) throws TidemarkException {
        Map<Long, Integer> counts = new HashMap<>();
        client.forEachPosition(position -> counts.merge(position.offset(), 1, Integer::sum));
        assertThat(counts).isEqualTo(Map.of(0L, 1, offset, ROWS));
        HistoryResult<HistoryEvent> events = client.history().events(HistoryQuery.ofGroup("reset"));
        assertThat(events.complete()).as("%s", events).isTrue();
        assertThat(events.items()).map(HistoryEvent::revision).containsExactly(reset);
    }
}
