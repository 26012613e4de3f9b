package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.Filler;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/** A node that was down until the others had truncated the log entries that it lacks, so it needs the leader's snapshot. */
final class LateNode {

    private static final String SNAPSHOT_INTERVAL = "flushConsumerOffsetInterval";

    /** The shortest snapshot interval that a node accepts. */
    private static final String AS_OFTEN_AS_CAN_BE = "100";

    /** Enough for a snapshot of several megabytes, whose installation takes a while. */
    private static final int POSITIONS = 100_000;

    /** The late node's snapshot interval, which keeps the installed snapshot long enough to inspect it. */
    private static final String SELDOM = "3000";

    /** Each snapshot truncates the log up to the previous one. */
    private static final int SNAPSHOTS_WHILE_DOWN = 3;

    private final ClusterNode node;
    private final long applied;

    private LateNode(ClusterNode node, long applied) {
        this.node = node;
        this.applied = applied;
    }

    /** Makes all nodes take snapshots as often as possible, so that a node falls behind quickly. */
    static void prepare(LocalCluster cluster) {
        cluster.set(SNAPSHOT_INTERVAL, AS_OFTEN_AS_CAN_BE);
    }

    static void populate(LocalCluster cluster) {
        Filler.inLongRows(cluster, POSITIONS);
    }

    /** Ends the node in this way, and returns when it is late; the caller starts it. */
    static LateNode make(Round round, ClusterNode node, Consumer<ClusterNode> end) {
        long applied = node.awaitStatus().applied();
        end.accept(node);
        ClusterNode leader = round.cluster().awaitLeader();
        long newest = leader.awaitStatus().applied();
        for (int i = 0; i < SNAPSHOTS_WHILE_DOWN; i++) {
            newest = leader.awaitSnapshotBeyond(newest);
        }
        round.tell("%s had applied index %d, the others went on to a snapshot of %d".formatted(node, applied, newest));
        node.set(SNAPSHOT_INTERVAL, SELDOM);
        return new LateNode(node, applied);
    }

    /**
     * Waits until the node has installed a snapshot and replaced it with its own. Then restarts it with the usual settings.
     */
    void catchUp(Round round) {
        awaitInstalled(round);
        await(node + " has removed the installed snapshot")
                .atMost(ClusterNode.PATIENCE)
                .ignoreExceptionsInstanceOf(IOException.class) // it may be replaced at any moment
                .until(() ->
                        node.raftSnapshots() == 1 && node.raftSnapshotOrigin().equals(node.name()));

        round.cluster().awaitAllFollow(); // a sender that died is back, or the restart would leave no majority
        node.kill();
        node.start();
    }

    /** Waits until it has installed a snapshot, and leaves it running. From its next start it is configured like the others. */
    void awaitInstalled(Round round) {
        round.prove(node + " installed " + awaitInstalled());
        node.set(SNAPSHOT_INTERVAL, AS_OFTEN_AS_CAN_BE);
    }

    /** Waits for the installation, and returns the snapshot's origin and index. */
    private String awaitInstalled() {
        return await(node + " has installed a snapshot")
                .atMost(ClusterNode.PATIENCE)
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptionsInstanceOf(IOException.class) // it may be replaced at any moment
                .until(
                        () -> node.raftSnapshotIndex() > applied
                                        && !node.raftSnapshotOrigin().equals(node.name())
                                ? "%s's snapshot of index %d"
                                        .formatted(node.raftSnapshotOrigin(), node.raftSnapshotIndex())
                                : "",
                        told -> !told.isEmpty());
    }
}
