package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which mechanism replaces a killed leader. F2 and F43a measure how long that takes. */
@Tag("slow")
class EarlyElectionClusterTest {

    private static final String STOOD = "started an early election";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void oneVoterStandsAndWinsAsLongAsAMajorityIsLeft(int nodes) throws Exception {
        LocalCluster cluster = clusters.create(directory, nodes);
        form(cluster);
        try (LedgerWriter writer = LedgerWriter.start("beside-kills", cluster.nodes())) {
            for (int kills = 0; kills < nodes / 2; kills++) {
                writer.awaitAcknowledged(50);
                ClusterNode leader = cluster.awaitAllFollow();
                long term = leader.awaitStatus().term();

                leader.kill();

                ClusterNode next = cluster.awaitAllFollow();
                assertThat(next.awaitStatus().term()).isEqualTo(term + 1);
                next.awaitOutput(STOOD);
                assertThat(cluster.runningNodes())
                        .filteredOn(node -> node.output().contains(STOOD))
                        .containsExactly(next);
            }
            writer.awaitAcknowledged(50);
            writer.stop();
            writer.requireKept(cluster.awaitLeader());
        }
    }

    private static void form(LocalCluster cluster) {
        // Leaves a busy machine enough time for the early election.
        cluster.set("electionTimeoutMillis", "4000");
        cluster.form();
    }
}
