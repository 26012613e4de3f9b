package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.client.OutcomeUnknownException;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.failover.cluster.ClusterNode;
import io.tidemark.failover.cluster.LocalCluster;
import io.tidemark.failover.disk.SystemCallInjection;
import io.tidemark.failover.run.Requirement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The log of the leader and that of a follower hang at once; F10b has those of single nodes. */
class HungDiskTest {

    private static final Position POSITION = new Position(PositionKey.of("", "orders", "billing", 0), 1);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    @Test
    void aLeaderHandsOverOnlyOnceTheOthersCanDoWithoutItsDisk() throws Exception {
        assumeTrue(Requirement.STRACE.isMet(), "needs " + Requirement.STRACE.what());
        LocalCluster cluster = clusters.create(directory, 3);
        cluster.set("electionTimeoutMillis", "1500");
        ClusterNode leader = cluster.form();
        try (TidemarkConnection connection = leader.connect();
                SystemCallInjection ofLeader = hangLog(leader)) {
            try (SystemCallInjection ofFollower = hangLog(cluster.others(leader).get(0))) {
                assertThatThrownBy(() -> connection.commit(POSITION)).isInstanceOf(OutcomeUnknownException.class);
                await("the leader tells of its disk")
                        .atMost(ClusterNode.PATIENCE)
                        .until(() -> leader.awaitStatus().trouble().stream()
                                .anyMatch(line -> line.contains("does not return")));
                // One that had given leadership up would refuse it for certain.
                assertThatThrownBy(() -> connection.commit(POSITION)).isInstanceOf(OutcomeUnknownException.class);
                assertThat(cluster.leader()).contains(leader);
                assertThat(ofFollower.begun()).isPositive();
            }
            leader.awaitOutput("Leadership was handed over");
            assertThat(cluster.awaitLeader()).isNotEqualTo(leader);
            assertThat(ofLeader.begun()).isPositive();
        }
        cluster.awaitEqualReplicas();
    }

    private static SystemCallInjection hangLog(ClusterNode node) throws IOException {
        return SystemCallInjection.intoThread(
                node, "JRaft-LogManage", SystemCallInjection.FSYNC, "delay_enter=3600s", List.of());
    }
}
