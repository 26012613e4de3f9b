package io.tidemark.raft.admin;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.AdminListener;
import io.tidemark.raft.AdminRequest;
import io.tidemark.raft.AdminRequest.AddMember;
import io.tidemark.raft.AdminRequest.PromoteMember;
import io.tidemark.raft.AdminRequest.RemoveMember;
import io.tidemark.raft.AdminRequest.ReplaceMember;
import io.tidemark.raft.AdminRequest.TransferLeadership;
import io.tidemark.raft.AdminRequest.UpdateMember;
import io.tidemark.raft.AdminRequest.UpgradeCluster;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.cluster.Members;
import io.tidemark.raft.rpc.PeerStateReply;
import io.tidemark.raft.thread.Threads;
import io.tidemark.raft.write.OffsetCommitBatcher;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the leader's changes of membership and leadership, one at a time, on a dedicated thread. */
public final class NodeAdministration implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NodeAdministration.class);

    private static final Duration HAND_OVER_TIMEOUT = Duration.ofSeconds(5);

    private final Leadership leadership;
    private final MembershipChanges membership;
    private final LeadershipTransfer transfer;
    private final AutomaticHandover automatic;
    private final AtomicBoolean transferPending = new AtomicBoolean();

    private final ExecutorService executor = Threads.pool("tidemark-administration", 1);

    private NodeAdministration(
            Leadership leadership,
            MembershipChanges membership,
            LeadershipTransfer transfer,
            AutomaticHandover automatic) {
        this.leadership = leadership;
        this.membership = membership;
        this.transfer = transfer;
        this.automatic = automatic;
    }

    /**
     * Creates the administration and its parts.
     *
     * @param askPeer requests a node's state, blocking for a bounded time; empty if the node does not respond
     * @param isSick whether a node has last reported that it could not store writes as the leader, or cannot connect to this node
     * @param clockMillis the clock for entry timestamps
     * @param electionTimeout the election timeout including its jitter
     */
    public static NodeAdministration of(
            Node node,
            Members members,
            Leadership leadership,
            OffsetCommitBatcher batcher,
            Function<PeerId, Optional<PeerStateReply>> askPeer,
            Predicate<PeerId> isSick,
            HandoverHistory history,
            LongSupplier clockMillis,
            FormatCompatibility formats,
            Duration electionTimeout) {
        GroupConfiguration group = new NodeConfiguration(node, clockMillis);
        LeadershipTransfer transfer =
                new LeadershipTransfer(node, members, group, leadership, batcher, isSick, history, electionTimeout);
        LearnerPromotion promotion = new LearnerPromotion(members, group, transfer::handOver);
        MembershipChanges membership = new MembershipChanges(
                members,
                group,
                askPeer,
                promotion,
                transfer::handOver,
                formats,
                () -> leadership.view().term());

        return new NodeAdministration(
                leadership, membership, transfer, new AutomaticHandover(members, group, transfer, askPeer, history));
    }

    public void submit(AdminRequest request, AdminListener listener) {
        Submitted submitted = new Submitted(request, listener);
        try {
            executor.execute(submitted);
        } catch (RejectedExecutionException e) {
            submitted.reject();
        }
    }

    /** A queued request. */
    private final class Submitted implements Runnable {

        private final AdminRequest request;
        private final AdminListener listener;

        Submitted(AdminRequest request, AdminListener listener) {
            this.request = request;
            this.listener = listener;
        }

        @Override
        public void run() {
            try {
                if (leadership.view().isLeader()) {
                    LOG.info("starting {}", request);
                    carryOut(request).report(listener);
                } else {
                    listener.failed(new StoreFailure(
                            FailureKind.UNAVAILABLE, "this node is not the leader; send the request to the leader"));
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                listener.failed(new StoreFailure(FailureKind.OUTCOME_UNKNOWN, "this node is stopping"));
            } catch (RuntimeException e) {
                LOG.error("{} failed", request, e);
                listener.failed(new StoreFailure(FailureKind.OUTCOME_UNKNOWN, "internal error, see the node's log"));
            }
        }

        /** Rejects the request because the node is stopping. */
        void reject() {
            listener.failed(new StoreFailure(
                    FailureKind.UNAVAILABLE, "this node is stopping, nothing was done; ask another node"));
        }
    }

    private AdminResult carryOut(AdminRequest request) throws InterruptedException {
        if (request instanceof AddMember add) {
            return membership.add(add.member());
        } else if (request instanceof UpdateMember update) {
            return membership.update(update.member());
        } else if (request instanceof PromoteMember promote) {
            return membership.promote(promote.nodeId());
        } else if (request instanceof RemoveMember remove) {
            return membership.remove(remove.nodeId());
        } else if (request instanceof UpgradeCluster) {
            return AdminResult.done("there is nothing to do: nodes raise the cluster to format level "
                    + FormatLevel.NEWEST + " when they start");
        } else if (request instanceof ReplaceMember replace) {
            return membership.replace(replace.nodeId());
        } else if (request instanceof TransferLeadership move) {
            return transfer.transfer(move.nodeId());
        }
        throw new IllegalStateException("unknown request: " + request);
    }

    /**
     * Transfers leadership for a graceful shutdown. Returns false if this node was the leader and the transfer failed.
     */
    public boolean handOver() {
        return await(
                () -> !leadership.view().isLeader() || transfer.handOver(false).isPresent());
    }

    /** Schedules {@link AutomaticHandover#handOverForStall} if this node leads and none is pending. Never blocks. */
    public void handOverForStall(BooleanSupplier stalled) {
        schedule(() -> automatic.handOverForStall(stalled));
    }

    /**
     * Schedules {@link AutomaticHandover#handOverFor} if this node leads and no transfer is pending, and returns whether it
     * did. Never blocks.
     */
    public boolean handOverFor(List<Sickness> sicknesses) {
        return schedule(() -> automatic.handOverFor(sicknesses));
    }

    /** A transfer that this node decides on. */
    @FunctionalInterface
    private interface OwnTransfer {
        void run() throws InterruptedException;
    }

    private boolean schedule(OwnTransfer own) {
        if (!leadership.view().isLeader() || !transferPending.compareAndSet(false, true)) {
            return false;
        }
        executor.execute(() -> {
            try {
                own.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                LOG.warn("leadership transfer failed", e);
            } finally {
                transferPending.set(false);
            }
        });
        return true;
    }

    private boolean await(Callable<Boolean> handOver) {
        try {
            return executor.submit(handOver).get(HAND_OVER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("leadership transfer failed", e);
            return false;
        }
    }

    @Override
    public void close() {
        for (Runnable waiting : executor.shutdownNow()) {
            if (waiting instanceof Submitted submitted) {
                submitted.reject();
            }
        }
    }
}
