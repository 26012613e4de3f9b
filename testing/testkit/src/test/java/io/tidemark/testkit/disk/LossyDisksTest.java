package io.tidemark.testkit.disk;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On processes that do nothing but write, fsync, and count on another disk what was confirmed. */
@Tag("system")
class LossyDisksTest {

    private static final int CUTS = 10;
    private static final int RECORD_BYTES = 700;

    /** Appends records to data/records; logs/confirmed has one byte for each, and logs/failed the first error. */
    private static final String WRITER = "use IO::Handle; my $logs = shift;"
            + " open(my $records, '>>', \"$logs/../data/records\") or die $!;"
            + " open(my $confirmed, '>', \"$logs/confirmed\") or die $!;"
            + " while (syswrite($records, 'r' x "
            + RECORD_BYTES
            + ") && $records->sync) { syswrite($confirmed, '.'); }"
            + " open(my $failed, '>', \"$logs/failed\") or die $!; syswrite($failed, $!); sleep 60;";

    @TempDir
    Path directory;

    @Test
    void powerCutKeepsConfirmedWritesAndIsInvisibleToProcesses() throws Exception {
        assumeTrue(Requirement.LOOP_DEVICE.isMet(), "needs " + Requirement.LOOP_DEVICE.what());
        try (LossyDisks disks = new LossyDisks(directory);
                LocalCluster cluster = new LocalCluster(
                        directory,
                        Collections.nCopies(3, "127.0.0.1"),
                        (logs, temporary, options) -> List.of("perl", "-e", WRITER, logs.toString()))) {
            for (ClusterNode node : cluster.nodes()) {
                disks.insert(node);
            }
            for (int cut = 0; cut < CUTS; cut++) {
                for (ClusterNode node : cluster.nodes()) {
                    Files.deleteIfExists(node.data().resolve("records"));
                    Files.deleteIfExists(confirmed(node));
                    node.start();
                }
                for (ClusterNode node : cluster.nodes()) {
                    await(node + " writes")
                            .atMost(ClusterNode.PATIENCE)
                            .until(() -> Files.exists(confirmed(node)) && Files.size(confirmed(node)) > 20);
                }
                disks.cutPower(cluster.nodes());
                for (ClusterNode node : cluster.nodes()) {
                    Path failed = node.logs().resolve("failed");
                    assertThat(Files.exists(failed) ? Files.readString(failed, US_ASCII) : "")
                            .as("what the process of %s saw of the cut", node)
                            .isEmpty();
                    assertThat(Files.size(node.data().resolve("records")) / RECORD_BYTES)
                            .as("records on the disk of %s", node)
                            .isGreaterThanOrEqualTo(Files.size(confirmed(node)));
                }
            }
        }
    }

    private static Path confirmed(ClusterNode node) {
        return node.logs().resolve("confirmed");
    }
}
