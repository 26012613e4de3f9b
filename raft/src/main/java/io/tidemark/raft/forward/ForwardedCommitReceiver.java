package io.tidemark.raft.forward;

import io.tidemark.raft.FailureKind;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.rpc.ForwardReply;
import io.tidemark.raft.rpc.ForwardRequest;
import io.tidemark.raft.write.OffsetCommitBatcher;
import io.tidemark.raft.write.PendingChange;
import io.tidemark.raft.write.PendingCommit;
import io.tidemark.raft.write.PendingWrite;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.CommandCodec;
import io.tidemark.table.command.CommandFormatException;
import io.tidemark.table.command.CommitOffsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Receives forwarded batches on the leader and submits them to the batcher. A single thread calls the receiver, so each
 * follower's batches enter the queue in sequence.
 *
 * <p>A batch is accepted only if it was sent for the current term, belongs to the sender's highest epoch, and is the
 * next in its stream. Any other batch is rejected before it has an effect.
 */
public final class ForwardedCommitReceiver {

    /**
     * Queue weight of a forwarded change, in positions. The weight is minimal because the follower has already counted
     * the change's full weight against the follower's own queue limit.
     */
    private static final int FORWARDED_CHANGE_WEIGHT = 1;

    private final String groupId;
    private final Supplier<Leadership.View> leadership;
    private final OffsetCommitBatcher batcher;
    private final Map<String, ForwardedStream> streams = new HashMap<>();

    public ForwardedCommitReceiver(String groupId, Supplier<Leadership.View> leadership, OffsetCommitBatcher batcher) {
        this.groupId = groupId;
        this.leadership = leadership;
        this.batcher = batcher;
    }

    public void receive(ForwardRequest request, Consumer<ForwardReply> reply) {
        if (!request.groupId().equals(groupId)) {
            reply.accept(ForwardReply.rejected(
                    FailureKind.REFUSED.name(),
                    "group=" + request.groupId() + " is not this cluster's group=" + groupId));
            return;
        }
        Leadership.View view = leadership.get();
        if (!view.isLeader() || view.term() != request.term()) {
            reply.accept(ForwardReply.returned("this node is not the leader in term=" + request.term()));
            return;
        }
        ForwardedStream stream = streams.get(request.sender());
        if (stream == null || stream.epoch() < request.epoch()) {
            stream = new ForwardedStream(request.epoch());
        }
        if (request.epoch() < stream.epoch()) {
            reply.accept(ForwardReply.staleEpoch(stream.epoch()));
            return;
        }
        if (stream.isOver() || request.sequence() != stream.nextSequence()) {
            reply.accept(ForwardReply.returned("sequence=" + request.sequence() + ", expected " + stream.nextSequence()
                    + " in a stream with no returned batch"));
            return;
        }
        Command command;
        try {
            command = CommandCodec.decode(request.command());
        } catch (CommandFormatException e) {
            reply.accept(
                    ForwardReply.rejected(FailureKind.REFUSED.name(), "the batch cannot be read: " + e.getMessage()));
            return;
        }
        ForwardedOrigin origin = new ForwardedOrigin(stream, request.term(), reply);
        if (batcher.submit(pending(command, request.command().length, origin))) {
            stream.advance();
            streams.put(request.sender(), stream);
        }
    }

    private PendingWrite pending(Command command, int encodedBytes, ForwardedOrigin origin) {
        long deadlineNanos = batcher.deadlineFromNow();
        return command instanceof CommitOffsets batch
                ? PendingCommit.of(batch, encodedBytes, origin, deadlineNanos)
                : new PendingChange(command, FORWARDED_CHANGE_WEIGHT, origin, deadlineNanos);
    }
}
