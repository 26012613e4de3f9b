package io.tidemark.failover.fault;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.table.command.CommandCodec;
import io.tidemark.table.command.CommitOffsets;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.wire.MessageFields;
import io.tidemark.testkit.wire.RaftPortClient;
import java.io.IOException;
import java.util.Optional;

/**
 * F36: a batch that a follower forwarded arrives a second time, after a later batch of that follower was acknowledged, as on
 * a network that delays and duplicates. The leader recognizes its old epoch and drops it.
 */
final class LateBatch implements Fault {

    private static final int TIMES = 20;

    /** The epoch of an ended stream. A node's epochs begin at its start time in milliseconds since 1970. */
    private static final long OLD_EPOCH = 1;

    private static final String MESSAGE = "io.tidemark.raft.rpc.ForwardRequest";

    /** The response of a node that ignored the batch because leadership has moved. */
    private static final String NOT_LEADING = "this node is not the leader";

    /** What is committed in vain before anything is. */
    private long offset = 1;

    @Override
    public String id() {
        return "F36";
    }

    @Override
    public String title() {
        return "forwarded batch replayed after a later one";
    }

    @Override
    public void strike(Round round) throws Exception {
        PositionKey key = PositionKey.of("", "late", "group", 0);
        round.faultBegins();
        int responses = 0;
        for (int i = 0; i < TIMES; i++) {
            ClusterNode leader = round.cluster().awaitAllFollow();
            ClusterNode follower = round.anyOf(round.cluster().others(leader));
            long late = offset++;
            long last = offset++;
            commit(follower, new Position(key, late));
            commit(follower, new Position(key, last));
            if (sendAgain(leader, follower, new Position(key, late))) {
                responses++;
            }
            Optional<Long> read = read(leader, key);
            round.require(
                    read.equals(Optional.of(last)),
                    "offset %d was undone by a batch of an old epoch: read %s".formatted(last, read));
        }
        round.healed();
        if (responses > 0) {
            round.prove("leaders responded to %d of %d batches that a follower had sent before"
                    .formatted(responses, TIMES));
        }
    }

    /** Returns whether the node processed the batch as leader, with any result. */
    private static boolean sendAgain(ClusterNode leader, ClusterNode sender, Position position) throws IOException {
        NodeStatusBody status = leader.awaitStatus();
        CommitOffsets batch = new CommitOffsets.Builder()
                .put(position.key(), position.offset())
                .build(System.currentTimeMillis());
        byte[] message = new MessageFields()
                .with("groupId", "tidemark-" + status.clusterId())
                .with("sender", sender.name())
                .with("epoch", OLD_EPOCH)
                .with("sequence", 0)
                .with("term", status.term())
                .with("command", CommandCodec.encode(batch))
                .encode();
        try (RaftPortClient late = RaftPortClient.connect(leader)) {
            RaftPortClient.Answer response = late.call(MESSAGE, RaftPortClient.HESSIAN, message);
            return response.status() == 0
                    && response.className().endsWith(".ForwardReply")
                    && !response.says(NOT_LEADING);
        }
    }

    private static void commit(ClusterNode node, Position position) {
        Patiently.untilResponse(node, connection -> connection.commit(position));
    }

    private static Optional<Long> read(ClusterNode node, PositionKey key) {
        return Patiently.untilResponse(
                node,
                connection -> connection.query(key, Consistency.LINEARIZABLE).offset());
    }
}
