package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.ResponseCode;
import io.tidemark.failover.cluster.ClusterNode;
import io.tidemark.failover.disk.SmallDisks;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.wire.RawClient;
import io.tidemark.failover.wire.WireRequests;
import java.util.List;

/** The first round of F12: the log disks of all nodes have less free space than the reserve, logFreeBytesMin. */
final class LogReserve {

    private static final Position POSITION = new Position(PositionKey.of("", "no-space", "group", 0), 1);

    private LogReserve() {}

    /** Requires that every node rejects commits as NO_SPACE and keeps serving reads. */
    static void strike(Round round) throws Exception {
        List<ClusterNode> nodes = round.cluster().nodes();
        Witness before = Witness.commit(round, round.cluster().awaitLeader());
        round.faultBegins();
        try {
            for (ClusterNode node : nodes) {
                FullDisk.fill(round, node + "'s log", FullDisk.logDisk(node), FullDisk.LOG_BYTES_LEFT);
            }
            await("commits are rejected as NO_SPACE, and every node reports its disk")
                    .atMost(ClusterNode.PATIENCE)
                    .until(() -> FullDisk.rejected(round) > 0 && nodes.stream().allMatch(LogReserve::reportsReserve));
            for (ClusterNode node : nodes) {
                requireNoSpace(round, node);
            }
            before.requireReadThrough(round, nodes);
        } finally {
            for (ClusterNode node : nodes) {
                SmallDisks.empty(FullDisk.logDisk(node));
            }
        }
        nodes.forEach(FullDisk::awaitNoTrouble);
    }

    private static boolean reportsReserve(ClusterNode node) {
        return node.awaitStatus().trouble().stream().anyMatch(line -> line.contains("logFreeBytesMin"));
    }

    private static void requireNoSpace(Round round, ClusterNode node) throws Exception {
        WireRequests requests = new WireRequests();
        try (RawClient client = WireRequests.connect(node)) {
            for (RemotingCommand commit : List.of(requests.commit(POSITION), requests.commitBatch(POSITION))) {
                RemotingCommand response = client.call(commit);
                round.require(
                        response.code() == ResponseCode.NO_SPACE,
                        "%s returned %s, expected NO_SPACE".formatted(node, response));
            }
        }
    }
}
