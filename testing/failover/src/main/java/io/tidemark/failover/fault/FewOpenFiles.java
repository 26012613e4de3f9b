package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.NodeLog;
import io.tidemark.testkit.wire.Flood;
import java.util.List;

/**
 * F30b: the leader gets more connections than its limit of open files. It reserves enough files for itself, so it keeps
 * writing its log and snapshots, and stays leader.
 */
final class FewOpenFiles implements Fault {

    private static final int OPEN_FILES_MAX = 1_024;
    private static final int AT_ONCE = 2_000;

    /** The system's error for a file beyond the limit. */
    private static final String EXHAUSTED = "Too many open files";

    @Override
    public String id() {
        return "F30b";
    }

    @Override
    public String title() {
        return "2,000 connections to a leader limited to 1,024 open files";
    }

    @Override
    public List<Requirement> requirements() {
        return List.of(Requirement.PRLIMIT);
    }

    @Override
    public void prepare(Stage stage) {
        for (ClusterNode node : stage.cluster().nodes()) {
            node.limitOpenFiles(OPEN_FILES_MAX);
            node.jvmOption("-XX:ActiveProcessorCount=2"); // the event loops of a large machine would take them all
        }
    }

    @Override
    public void strike(Round round) throws Exception {
        ClusterNode node = round.cluster().awaitAllFollow();
        round.load().keepConnections(); // a new one is rightly closed while the leader is full
        NodeLog log = new NodeLog(node);
        Bystanders bystanders = new Bystanders(round);

        round.faultBegins();
        try (Flood flood = Flood.open(node, AT_ONCE)) {
            await(node + " closes the excess connections")
                    .atMost(ClusterNode.PATIENCE)
                    .failFast(node + " has run out of files", () -> isExhausted(log))
                    .until(() -> flood.closedByNode() > 0);
            long snapshot = node.awaitSnapshotBeyond(node.raftSnapshotIndex());
            round.goOn(round.hold());
            round.load().awaitAcknowledged(1);
            round.prove("of %,d connections %s closed %,d, had %,d files open, and took a snapshot of %d"
                    .formatted(AT_ONCE, node, flood.closedByNode(), node.openFiles(), snapshot));
        }
        round.healed();
        bystanders.requireUndisturbed();
        round.require(!isExhausted(log), node + " has run out of files");
    }

    private static boolean isExhausted(NodeLog log) {
        return !log.lines(line -> line.contains(EXHAUSTED)).isEmpty();
    }
}
