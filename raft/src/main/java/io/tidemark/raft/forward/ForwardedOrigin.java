package io.tidemark.raft.forward;

import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.rpc.ForwardReply;
import io.tidemark.raft.write.WriteOrigin;
import java.util.function.Consumer;

/** A follower that forwarded a write to this node as the leader of one term. Such a write is never forwarded again. */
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

    /** Whether this node leads in that term, and has returned no earlier write of the stream. */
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

    /** Returns the write for a retry if this node could not propose it as the leader. Every other failure is final. */
    @Override
    public void failed(StoreFailure failure) {
        if (failure.kind() == FailureKind.UNAVAILABLE) {
            stream.end();
            reply.accept(ForwardReply.returned(failure.remark()));
        } else {
            reply.accept(ForwardReply.refused(failure.kind().name(), failure.remark()));
        }
    }

    /** Returns the batch to the follower, which finds the rejected commits by resending smaller batches. */
    @Override
    public void failedForSome(StoreFailure failure) {
        stream.end();
        reply.accept(ForwardReply.refusedInPart(failure.kind().name(), failure.remark()));
    }
}
