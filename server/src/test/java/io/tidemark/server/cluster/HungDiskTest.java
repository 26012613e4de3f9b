package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.client.OutcomeUnknownException;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.disk.SystemCallInjection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The leader's log hangs, where it is harder than in F10b: beside a follower's, and with more writes than may wait. */
@Tag("slow")
class HungDiskTest {

    private static final Position POSITION = new Position(PositionKey.of("", "orders", "billing", 0), 1);

    /** As RaftOptionsFactory sets it. */
    private static final int QUEUED_WRITES_MAX = 1_024;

    /** Snapshots take a few places. */
    private static final int QUEUED_COMMITS_MIN = QUEUED_WRITES_MAX - 50;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    @Test
    void leaderWithAHungDiskTransfersOnlyOnceTheOthersFormAQuorum() throws Exception {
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
                        .until(() ->
                                leader.awaitStatus().trouble().stream().anyMatch(line -> line.contains("is stalled")));
                // A node that had stepped down would return a definite rejection.
                assertThatThrownBy(() -> connection.commit(POSITION)).isInstanceOf(OutcomeUnknownException.class);
                assertThat(cluster.leader()).contains(leader);
                assertThat(ofFollower.begun()).isPositive();
            }
            leader.awaitOutput("transferred leadership because");
            assertThat(cluster.awaitLeader()).isNotEqualTo(leader);
            assertThat(ofLeader.begun()).isPositive();
        }
        cluster.awaitEqualReplicas();
    }

    @Test
    void leaderTransfersLeadershipDespiteAFullWriteQueue() throws Exception {
        assumeTrue(Requirement.STRACE.isMet(), "needs " + Requirement.STRACE.what());
        LocalCluster cluster = clusters.create(directory, 3);
        cluster.set("electionTimeoutMillis", "3000"); // three of them to fill it
        cluster.set("requestParkMillis", "1000");
        ClusterNode leader = cluster.form();

        try (TidemarkConnection connection = leader.connect();
                SystemCallInjection hung = hangLog(leader)) {
            int committed = commitUntilRejected(connection);
            boolean filled = committed >= QUEUED_COMMITS_MIN && committed <= QUEUED_WRITES_MAX;
            assumeFalse(
                    !filled && leader.output().contains("stopped leading"),
                    "too slow to fill the queue before leadership moves");
            assertThat(committed).isBetween(QUEUED_COMMITS_MIN, QUEUED_WRITES_MAX);

            leader.awaitOutput("transferred leadership because");
            try (TidemarkConnection next =
                    cluster.awaitLeaderAmong(cluster.others(leader)).connect()) {
                assertThat(Patience.untilResponse(() -> next.commit(POSITION))).isPositive();
            }
            assertThat(hung.begun()).isPositive();
        }
        cluster.awaitEqualReplicas();
    }

    /** Commits an entry at a time, and tries more than the queue has room for; returns how many were taken. */
    private static int commitUntilRejected(TidemarkConnection connection) {
        int committed = 0;
        try {
            for (; committed <= QUEUED_WRITES_MAX; committed++) {
                long unused = connection.commit(new Position(POSITION.key(), committed));
            }
        } catch (TidemarkException e) {
            // The caller determines from the count whether the queue was the cause.
        }
        return committed;
    }

    private static SystemCallInjection hangLog(ClusterNode node) throws IOException {
        return SystemCallInjection.intoThread(
                node, "JRaft-LogManage", SystemCallInjection.FSYNC, "delay_enter=3600s", List.of());
    }
}
