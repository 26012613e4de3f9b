package io.tidemark.failover.fault;

import static io.tidemark.testkit.cluster.ClusterNode.REPLICATION_FAULT;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import io.tidemark.table.snapshot.OffsetSnapshotLoader;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.disk.SmallDisks;
import java.io.IOException;
import java.util.List;

/**
 * F24b: a node's disk fills up while it installs the leader's snapshot. It exits and logs why. The partial snapshot is never
 * used, and the published table stays intact. Once there is space, it catches up without manual deletions.
 */
final class NoRoomForSnapshot implements Fault {

    private static final int DISK_MEGABYTES = 64;

    /** Enough for a start. */
    private static final int BYTES_LEFT_MIN = 128 << 10;

    /** Less than a snapshot, so the transfer fails at a random point. */
    private static final int BYTES_LEFT_MAX = 1 << 20;

    @Override
    public String id() {
        return "F24b";
    }

    @Override
    public String title() {
        return "disk full during snapshot installation";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.MOUNT);
    }

    @Override
    public void prepare(Stage stage) throws IOException {
        SmallDisks disks = stage.closeAtEnd(new SmallDisks());
        for (ClusterNode node : stage.cluster().nodes()) {
            disks.mount(node.data(), DISK_MEGABYTES);
            node.set("logPath", node.directory().resolve("log").toString());
        }
        LateNode.prepare(stage.cluster());
    }

    @Override
    public void populate(LocalCluster cluster) {
        LateNode.populate(cluster);
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode node = round.anyOf(round.cluster().nodes());
        node.awaitPublished();

        round.faultBegins();
        // Stop it instead of killing it: the next start would delete a partial snapshot, and free enough space.
        LateNode late = LateNode.make(round, node, ClusterNode::stop);
        SmallDisks.fill(node.data(), round.random().nextInt(BYTES_LEFT_MIN, BYTES_LEFT_MAX));
        long left = SmallDisks.freeBytes(node.data());
        node.start();
        int code = node.awaitExit();
        round.require(
                code == REPLICATION_FAULT,
                "%s exited with code %d, expected %d".formatted(node, code, REPLICATION_FAULT));
        round.require(node.output().contains("No space left on device"), node + " did not log that its disk is full");
        round.require(
                node.output().contains("Fail to write into file"),
                node + " has failed elsewhere than in JRaft's copier");
        long published = new OffsetSnapshotLoader()
                .load(node.consumerOffsets())
                .summary()
                .index();
        round.prove("with %,d bytes left it exited, and its published table at index %d was complete"
                .formatted(left, published));
        round.load().awaitAcknowledged(1);

        SmallDisks.empty(node.data());
        node.start();
        late.catchUp(round);
    }
}
