package io.tidemark.testkit.cluster;

import static org.awaitility.Awaitility.await;

import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.table.TableSummary;
import io.tidemark.table.snapshot.OffsetSnapshotLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Compares the tables of idle nodes, both in memory and in their published files. */
final class ReplicaCheck {

    private final List<ClusterNode> nodes;
    private final OffsetSnapshotLoader loader = new OffsetSnapshotLoader();

    /** A cache, because rereading large files would take CPU time from the nodes. */
    private final Map<Version, TableSummary> read = new HashMap<>();

    /** Identifies one version of a file. */
    private record Version(Path file, Object key, FileTime modified) {}

    ReplicaCheck(List<ClusterNode> nodes) {
        this.nodes = nodes;
    }

    /** Waits until all tables are equal. A failure reports the last difference. */
    void awaitEqual() {
        await("equal replicas")
                .atMost(ClusterNode.PATIENCE)
                .pollInterval(Duration.ofMillis(100))
                .untilAsserted(this::requireEqual);
    }

    private void requireEqual() throws IOException {
        Map<String, String> tables = new TreeMap<>();
        for (ClusterNode node : nodes) {
            NodeStatusBody status = node.status().orElseThrow(() -> new AssertionError(node + " does not respond"));
            tables.put(
                    node + " in memory",
                    "applied=%d positions=%d tableHash=%s"
                            .formatted(status.applied(), status.positions(), status.tableHash()));
            tables.put(node + " published", published(node));
        }
        if (Set.copyOf(tables.values()).size() > 1) {
            throw new AssertionError("the tables differ: " + tables);
        }
    }

    /** The loader computes the positions and the hash from the content. An existing file must be complete at all times. */
    private String published(ClusterNode node) throws IOException {
        Path file = node.consumerOffsets();
        if (!Files.exists(file)) {
            return "nothing at " + file;
        }
        // Read the attributes first, so that a file that is replaced meanwhile is read again next time.
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        Version version = new Version(file, attributes.fileKey(), attributes.lastModifiedTime());
        TableSummary summary = read.get(version);
        if (summary == null) {
            summary = loader.load(file).summary();
            read.put(version, summary);
        }
        return "applied=%d positions=%d tableHash=%016x"
                .formatted(summary.index(), summary.positions(), summary.hash());
    }
}
