package io.tidemark.server.cluster;

import static org.awaitility.Awaitility.await;

import io.tidemark.failover.cluster.ClusterNode;
import io.tidemark.failover.cluster.LocalCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** All nodes stand still together, as when the machine under them does. */
@Tag("slow")
class StandingMachineTest {

    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(2);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    @Test
    void whoLedLeadsOnThoughNobodyHasHeardOfAnyoneForAnElectionTimeout() throws Exception {
        LocalCluster cluster = clusters.create(directory, 3);
        cluster.set("electionTimeoutMillis", Long.toString(ELECTION_TIMEOUT.toMillis()));
        ClusterNode leader = cluster.form();
        long term = leader.awaitStatus().term();

        cluster.pauseAll();
        TimeUnit.MILLISECONDS.sleep(ELECTION_TIMEOUT.toMillis() * 3 / 2); // how long they stand, not what is awaited
        cluster.resumeAll();

        await("everybody has looked who was silent")
                .during(ELECTION_TIMEOUT)
                .atMost(ClusterNode.PATIENCE)
                .until(() -> leader.awaitStatus().role().equals("LEADER")
                        && leader.awaitStatus().term() == term);
    }
}
