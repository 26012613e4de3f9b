package io.tidemark.failover.fault;

import static org.awaitility.Awaitility.await;

import io.tidemark.client.NoSpaceException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.ResponseCode;
import io.tidemark.failover.run.Round;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.disk.SmallDisks;
import io.tidemark.testkit.wire.RawClient;
import io.tidemark.testkit.wire.WireRequests;
import java.time.Duration;
import java.util.List;

/** The first rounds of F12: log disks have less free space than the reserve, logFreeBytesMin. */
final class LogReserve {

    private static final Position POSITION = new Position(PositionKey.of("", "no-space", "group", 0), 1);

    private static final Duration HAND_OVER_MAX = Duration.ofSeconds(2);

    /** Above the reserve, and below the free space at which a node warns. */
    private static final long WARNING_BYTES_LEFT = 28 << 20;

    private LogReserve() {}

    /** Fills the leader's disk. Requires a warning before it is full, and then a new leader that keeps the lead. */
    static void strikeLeader(Round round) throws Exception {
        ClusterNode leader = round.cluster().awaitAllFollow();
        round.faultBegins();
        try {
            FullDisk.fill(round, leader + "'s log", FullDisk.logDisk(leader), FullDisk.LOG_BYTES_LEFT);
            requireHandOver(round, leader);
            ElectionWatch elections = ElectionWatch.begin(round);
            Witness.commit(round, leader)
                    .requireReadThrough(round, round.cluster().nodes());
            round.goOn(round.holdAtLeast(HAND_OVER_MAX));
            elections.requireAtMost(0);

            SmallDisks.empty(FullDisk.logDisk(leader));
            FullDisk.fill(round, leader + "'s log", FullDisk.logDisk(leader), WARNING_BYTES_LEFT);
            await(leader + " warns before its disk is full")
                    .atMost(ClusterNode.PATIENCE)
                    .until(() -> reports(leader, "the log's disk is filling up"));
        } finally {
            SmallDisks.empty(FullDisk.logDisk(leader));
        }
        FullDisk.awaitNoTrouble(leader);
    }

    /** Requires that another node leads and acknowledges commits. Call once the leader's disk is full. */
    static void requireHandOver(Round round, ClusterNode full) {
        long fullNanos = System.nanoTime();
        ClusterNode next = round.cluster().awaitLeaderAmong(round.cluster().others(full));
        round.load().awaitAcknowledged(1);
        Duration took = Duration.ofNanos(System.nanoTime() - fullNanos);
        round.requireWithin(HAND_OVER_MAX, took, "the handover");
        round.prove("%s led after %d ms".formatted(next, took.toMillis()));
    }

    static void awaitRejections(Round round) {
        await("commits are rejected as NO_SPACE").atMost(ClusterNode.PATIENCE).until(() -> rejected(round) > 0);
        round.prove("%d commits were rejected with NO_SPACE".formatted(rejected(round)));
    }

    private static long rejected(Round round) {
        return round.observations().errors().stream()
                .filter(error -> error.failure() instanceof NoSpaceException)
                .count();
    }

    /** Fills all disks. Requires that every node rejects commits as NO_SPACE and serves reads, and that the leader stays. */
    static void strikeAll(Round round) throws Exception {
        List<ClusterNode> nodes = round.cluster().nodes();
        Witness before = Witness.commit(round, round.cluster().awaitLeader());
        round.faultBegins();
        try {
            for (ClusterNode node : nodes) {
                FullDisk.fill(round, node + "'s log", FullDisk.logDisk(node), FullDisk.LOG_BYTES_LEFT);
            }
            awaitRejections(round);
            await("every node reports its disk")
                    .atMost(ClusterNode.PATIENCE)
                    .until(() -> nodes.stream().allMatch(node -> reports(node, "has less than logFreeBytesMin")));
            // The disks filled one after the other, so a handover may be in flight.
            round.goOn(HAND_OVER_MAX);
            ElectionWatch elections = ElectionWatch.begin(round);
            for (ClusterNode node : nodes) {
                requireNoSpace(round, node);
            }
            before.requireReadThrough(round, nodes);
            round.goOn(round.holdAtLeast(HAND_OVER_MAX));
            elections.requireAtMost(0);
        } finally {
            for (ClusterNode node : nodes) {
                SmallDisks.empty(FullDisk.logDisk(node));
            }
        }
        nodes.forEach(FullDisk::awaitNoTrouble);
    }

    private static boolean reports(ClusterNode node, String warning) {
        return node.awaitStatus().trouble().stream().anyMatch(line -> line.contains(warning));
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
