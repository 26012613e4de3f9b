package io.tidemark.raft.forward;

import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.rpc.ForwardReply;
import io.tidemark.raft.write.WriteOrigin;
import java.util.function.Consumer;

/**
 * The origin of a write that a follower forwarded to this node. The follower addressed the write to the leader of a
 * specific term. This node never forwards the write to another node.
 */
public final class ForwardedOrigin implements WriteOrigin {

    private final ForwardedStream stream;
    private final long term;
    private final Consumer<ForwardReply> reply;

    /** @param term the term in which the follower knew this node as the leader */
    public ForwardedOrigin(ForwardedStream stream, long term, Consumer<ForwardReply> reply) {
        this.stream = stream;
        this.term = term;
        this.reply = reply;
    }

    /**
     * Returns true if this node is the leader in the term for which the write was forwarded, and has not sent an
     * earlier write of the same stream back to the follower.
     */
    @Override
    public boolean mayBeProposedIn(Leadership.View view) {
        return view.isLeader() && view.term() == term && !stream.isOver();
    }

    @Override
    public boolean isClient() {
        return false;
    }

    @Override
    public void applied(long revision, int changed) {
        reply.accept(ForwardReply.applied(revision, changed));
    }

    /**
     * Reports a failure to the follower. If this node could not propose the write as the leader, it sends the write
     * back so that the follower can retry. Every other failure is final.
     */
    @Override
    public void failed(StoreFailure failure) {
        if (failure.kind() == FailureKind.UNAVAILABLE) {
            stream.end();
            reply.accept(ForwardReply.returned(failure.remark()));
        } else {
            reply.accept(ForwardReply.rejected(failure.kind().name(), failure.remark()));
        }
    }

    /**
     * Sends the batch back to the follower. The follower then identifies the rejected commits by resending smaller
     * batches.
     */
    @Override
    public void failedForSome(StoreFailure failure) {
        stream.end();
        reply.accept(ForwardReply.rejectedInPart(failure.kind().name(), failure.remark()));
    }
}
