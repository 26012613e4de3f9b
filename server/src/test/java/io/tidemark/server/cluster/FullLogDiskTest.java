package io.tidemark.server.cluster;

import static io.tidemark.testkit.cluster.ClusterNode.REPLICATION_FAULT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.InvalidRequestException;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.disk.SmallDisks;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The disk of one node's log is completely full. In F12 a node may survive that on the space that RocksDB has
 * preallocated, and the other nodes' disks are too small to take enough commits to use that space up.
 */
@Tag("slow")
class FullLogDiskTest {

    private static final int DISK_MEGABYTES = 48;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    @Order(1)
    final TestDisks disks = new TestDisks();

    @RegisterExtension
    @Order(2)
    final LocalClusters clusters = new LocalClusters();

    @Test
    void nodeExitsOnAFullLogDiskAndRecoversOnceThereIsSpace() throws Exception {
        LocalCluster cluster = clusters.create(directory, 3);
        ClusterNode full = cluster.node("n2");
        Path disk = disks.mount(log(full), DISK_MEGABYTES);
        full.set("logPath", disk.resolve("raft").toString());
        // The reserve would keep it from ever being quite full.
        full.set("logFreeBytesMin", "0");
        cluster.form();
        try (LedgerWriter writer = LedgerWriter.start("beside-a-full-log", cluster.nodes())) {
            writer.awaitAcknowledged(50);
            SmallDisks.fill(disk, 0);
            // RocksDB has reserved some space in advance; large entries use it up.
            commitLargeBatchesUntilEnded(cluster, full);
            assertThat(full.awaitExit()).isEqualTo(REPLICATION_FAULT);

            requireNoCorruptionIsSeenOnAFullDisk(full);
            writer.awaitAcknowledged(50);

            SmallDisks.empty(disk);
            full.start();
            cluster.awaitAllFollow();
            writer.awaitAcknowledged(50);
            writer.stop();
            for (ClusterNode node : cluster.nodes()) {
                writer.requireKept(node);
            }
        }
        cluster.awaitEqualReplicas();
    }

    /**
     * It may start, because RocksDB frees space, or fail. But a full disk must not look like a reason to replace a member.
     */
    private static void requireNoCorruptionIsSeenOnAFullDisk(ClusterNode full) {
        full.start();
        await(full + " starts or refuses")
                .atMost(ClusterNode.PATIENCE)
                .until(() -> !full.isRunning()
                        || full.status()
                                .filter(status -> !status.leader().isEmpty())
                                .isPresent());
        full.end();
        assertThat(full.output()).doesNotContain("corrupt storage", "was wiped", "member replace");
    }

    private static Path log(ClusterNode node) {
        return node.directory().resolve("log");
    }

    private static void commitLargeBatchesUntilEnded(LocalCluster cluster, ClusterNode full) {
        List<Position> positions = IntStream.range(0, 60_000)
                .mapToObj(queueId -> new Position(PositionKey.of("", "many", "positions", queueId), Long.MAX_VALUE))
                .toList();
        await(full + " has ended").atMost(ClusterNode.PATIENCE).until(() -> {
            try (TidemarkConnection connection = cluster.others(full).get(0).connect()) {
                connection.commit(positions);
            } catch (TidemarkException e) {
                assertThat(e).isNotInstanceOf(InvalidRequestException.class);
            }
            return !full.isRunning();
        });
    }
}
