package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.UnavailableException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.testkit.TestSeed;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.disk.LogDamage;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Two of three logs are corrupt. No cluster is left to continue with, so this cannot be a round of F16. */
@Tag("slow")
class CorruptMajorityTest {

    /** The exit code that {@code scripts/server} documents for corrupt storage. */
    private static final int DATA_REFUSED = 4;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    @Test
    void neitherStartsAndTheThirdNodeReturnsNoOffsets() throws Exception {
        Random random = new Random(TestSeed.next(CorruptMajorityTest.class));
        LocalCluster cluster = clusters.create(directory, 3);
        ClusterNode intact = cluster.form();
        try (LedgerWriter writer = LedgerWriter.start("before-the-corruption", cluster.nodes())) {
            writer.awaitAcknowledged(100);
        }

        for (ClusterNode node : cluster.others(intact)) {
            assertThat(node.stop()).isZero();
            String change = LogDamage.TAIL_LOST.corrupt(node.raftLog(), random);
            node.start();

            assertThat(node.awaitExit()).as("exit code after %s", change).isEqualTo(DATA_REFUSED);
            assertThat(node.output())
                    .containsPattern(LogDamage.TAIL_LOST.error(node.raftLog()))
                    .contains("member replace");
        }

        try (TidemarkConnection connection = intact.connect()) {
            assertThatThrownBy(() ->
                            connection.query(PositionKey.of("", "orders", "billing", 0), Consistency.LINEARIZABLE))
                    .isInstanceOf(UnavailableException.class);
        }
    }
}
