package io.tidemark.raft.forward;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.ConnectionFailureException;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.rpc.ForwardReply;
import io.tidemark.raft.rpc.ForwardRequest;
import io.tidemark.raft.write.ProposalRoute;
import io.tidemark.raft.write.ProposedBatch;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The follower's route: sends each batch to the leader on an ordered stream. Only the batcher's thread proposes.
 *
 * <p>A stream is identified by the leader's term and an epoch, and its batches are numbered. Any outcome other than
 * success or an unmet condition ends the stream. The leader then rejects the stream's remaining batches, which it recognizes by their
 * numbers. The batcher sends nothing more until each of those batches has an outcome. The next batch opens a stream
 * with a higher epoch, and from then on the leader rejects all batches with a lower epoch. As a result, a batch that
 * was delayed in the network cannot be applied after a later batch.
 */
public final class CommitForwarder implements ProposalRoute {

    private final String groupId;
    private final String nodeId;
    private final Link link;
    private final Supplier<Leadership.View> leadership;
    private final Function<PeerId, String> names;

    /** The epoch of the current stream. Written by the batcher's thread. */
    private volatile long epoch;

    private long term = -1;
    private long nextSequence;

    /** Whether the current stream has ended. Set on an RPC client thread, by the response that ends it. */
    private volatile boolean streamOver = true;

    private volatile long epochSeen;

    /** The connection to the leader. It delivers requests in order. */
    @FunctionalInterface
    public interface Link {

        /**
         * Sends a request. The future fails with {@link ConnectionFailureException} if nothing was sent. After any
         * other failure, the leader may or may not have received the request.
         */
        CompletableFuture<ForwardReply> send(Endpoint leader, ForwardRequest request);
    }

    /**
     * Creates a forwarder. {@code firstEpoch} should exceed every epoch that this node used before a restart. If
     * {@code firstEpoch} is too low, the forwarder learns from the leader's response which epoch it has to exceed.
     */
    public CommitForwarder(
            String groupId,
            String nodeId,
            Link link,
            Supplier<Leadership.View> leadership,
            Function<PeerId, String> names,
            long firstEpoch) {
        this.groupId = groupId;
        this.nodeId = nodeId;
        this.link = link;
        this.leadership = leadership;
        this.names = names;
        this.epoch = firstEpoch;
    }

    @Override
    public void propose(ProposedBatch batch) {
        Leadership.View view = leadership.get();
        if (!view.isFollower() || view.term() != batch.term()) {
            batch.returned();
            return;
        }
        if (streamOver || term != batch.term()) {
            epoch = Math.max(epoch, epochSeen) + 1;
            term = batch.term();
            nextSequence = 0;
            streamOver = false;
        }
        ForwardRequest request =
                new ForwardRequest(groupId, nodeId, epoch, nextSequence++, batch.term(), batch.encoded());
        long stream = epoch;
        CompletableFuture<ForwardReply> unused = link.send(view.leaderPeer().getEndpoint(), request)
                .whenComplete((reply, error) -> onResponse(batch, view.leaderPeer(), stream, reply, error));
    }

    private void onResponse(
            ProposedBatch batch, PeerId leader, long stream, @Nullable ForwardReply reply, @Nullable Throwable error) {
        if (reply != null && reply.isApplied()) {
            batch.applied(reply.number(), reply.changed());
            return;
        }
        boolean conditionFailed = reply != null && reply.failureKind().equals(FailureKind.CONDITION_FAILED.name());
        if (stream == epoch && !conditionFailed) {
            streamOver = true;
        }
        if (error instanceof ConnectionFailureException) {
            batch.returned();
        } else if (reply == null) {
            batch.lost("no response from the leader " + names.apply(leader) + ": " + error);
        } else if (reply.isReturned()) {
            batch.returned();
        } else if (reply.isStaleEpoch()) {
            epochSeen = Math.max(epochSeen, reply.number());
            batch.returned();
        } else {
            StoreFailure failure = failure(leader, reply);
            if (reply.isRejectedInPart()) {
                batch.rejectedForSome(failure);
            } else {
                batch.failed(failure);
            }
        }
    }

    /** Names the leader if the cause lies with that node. The client knows only this node, and would look for it here. */
    private StoreFailure failure(PeerId leader, ForwardReply reply) {
        FailureKind kind = FailureKind.valueOf(reply.failureKind());
        return new StoreFailure(
                kind,
                switch (kind) {
                    case BUSY, UNAVAILABLE, OUTCOME_UNKNOWN, NO_SPACE ->
                        "on the leader " + names.apply(leader) + ", " + reply.remark();
                    case TOO_LARGE, HELD, FENCED, CONDITION_FAILED, REFUSED -> reply.remark();
                });
    }
}
