package io.tidemark.raft.election;

import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.ConnectionFailureException;
import io.tidemark.raft.election.LeaderLoss.Decision;
import io.tidemark.raft.rpc.LeaderConnection;
import io.tidemark.raft.rpc.PeerStateReply;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the election timeout and the pre-vote when the leader's process has ended. The kernel then closes the leader's
 * connections, and each follower asks all other voters, including the leader, for their state. {@link LeaderLoss} picks at
 * most one of them to stand. Thread-safe.
 *
 * <p>The vote itself is Raft's, and reads use no lease, so a wrong decision costs an election but no data. In any doubt
 * nothing happens here, and the timer decides.
 */
public final class EarlyElection implements LeaderConnection.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(EarlyElection.class);

    /** The voters notice the end of a process at slightly different times. */
    private static final long ASK_AGAIN_MILLIS = 3;

    /** A connection takes one round trip. The rest, and {@link #CONNECT_MARGIN}, allow for jitter and scheduling. */
    private static final int CONNECT_ROUND_TRIPS = 3;

    private static final Duration CONNECT_MARGIN = Duration.ofMillis(20);

    private final PeerId self;
    private final Group group;
    private final Duration window;
    private final Executor executor;

    /** Null while the leader's connection is open. */
    private volatile @Nullable LeaderLoss loss;

    /** This node's view of the Raft group. */
    public interface Group {

        List<PeerId> voters();

        /** Returns the end of this node's log; empty unless the node is running. */
        Optional<LogId> lastEntry();

        /** Requests a voter's state. Fails with a {@link ConnectionFailureException} if there is no connection. */
        CompletableFuture<PeerStateReply> ask(PeerId voter);

        /** Starts to connect to a voter unless that is in progress. The result fails if the attempt does. */
        CompletableFuture<?> connect(PeerId voter);

        /** Returns the time that a recent request to a voter took. */
        Duration roundTrip(PeerId voter);

        /** Whether a request for a voter's vote could be sent now. If not, starts to connect. */
        boolean canRequestVote(PeerId voter);

        /** Starts an election if this node is still a follower in the term, and returns whether it was. */
        boolean stand(long term);
    }

    /**
     * Creates the listener.
     *
     * @param window for how long after the loss this node may stand. The timer counts from the last heartbeat, so it may
     *     fire meanwhile; the node still stands at most once for a term
     * @param executor runs one task at a time; may block for the window
     */
    public EarlyElection(PeerId self, Group group, Duration window, Executor executor) {
        this.self = self;
        this.group = group;
        this.window = window;
        this.executor = executor;
    }

    /** Adds this node's loss of the leader, if there is one, to its response to another voter. */
    public PeerStateReply report(PeerStateReply state) {
        LeaderLoss own = loss;
        return own == null
                ? state
                : state.withLostLeader(
                        own.term(), own.lastEntry().getTerm(), own.lastEntry().getIndex());
    }

    @Override
    public void opened() {
        loss = null;
    }

    @Override
    public void closed(long term) {
        Optional<LogId> lastEntry = group.lastEntry();
        if (lastEntry.isEmpty()) {
            return;
        }
        LeaderLoss own = new LeaderLoss(term, lastEntry.get());
        loss = own;
        long endNanos = System.nanoTime() + window.toNanos();
        try {
            executor.execute(() -> standIfChosen(own, endNanos));
        } catch (RejectedExecutionException e) {
            LOG.debug("no early election: this node is stopping", e);
        }
    }

    private void standIfChosen(LeaderLoss own, long endNanos) {
        try {
            Map<PeerId, Reconnection> reconnections = new HashMap<>();
            Decision decision = ask(own, reconnections, endNanos);
            while (decision == Decision.ASK_AGAIN && isCurrent(own, endNanos)) {
                Thread.sleep(ASK_AGAIN_MILLIS);
                decision = ask(own, reconnections, endNanos);
            }
            if (decision == Decision.STAND && isCurrent(own, endNanos) && group.stand(own.term())) {
                LOG.info("started an early election: a majority has lost the leader of term={}", own.term());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            if (group.lastEntry().isPresent()) {
                LOG.error("the early election failed; the election timer decides", e);
            } else {
                LOG.debug("no early election: this node is stopping", e);
            }
        }
    }

    /** Whether the loss is still reported, and recent enough to act on. */
    private boolean isCurrent(LeaderLoss own, long endNanos) {
        return own.equals(loss) && System.nanoTime() - endNanos < 0;
    }

    private Decision ask(LeaderLoss own, Map<PeerId, Reconnection> reconnections, long endNanos)
            throws InterruptedException {
        List<PeerId> voters = group.voters();
        if (!voters.contains(self)) {
            return Decision.STAY_FOLLOWER;
        }
        Map<PeerId, CompletableFuture<PeerStateReply>> asked = new HashMap<>();
        for (PeerId voter : voters) {
            if (!voter.equals(self)) {
                asked.put(voter, group.ask(voter));
            }
        }
        Map<PeerId, PeerStateReply> others = new HashMap<>();
        boolean connecting = false;
        for (Map.Entry<PeerId, CompletableFuture<PeerStateReply>> voter : asked.entrySet()) {
            try {
                others.put(voter.getKey(), voter.getValue().get(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS));
                reconnections.remove(voter.getKey());
            } catch (ExecutionException | TimeoutException e) {
                LOG.debug("no state from {} after the loss of the leader", voter.getKey(), e);
                if (!(e.getCause() instanceof ConnectionFailureException)) {
                    reconnections.remove(voter.getKey());
                    return Decision.ASK_AGAIN;
                }
                connecting |= !reconnections
                        .computeIfAbsent(voter.getKey(), Reconnection::new)
                        .hasFailed();
            }
        }
        Decision decision = own.decide(self, others, voters.size());
        // JRaft skips a voter without a connection, and the election would then last until its timeout.
        return decision == Decision.STAND && (!others.keySet().stream().allMatch(group::canRequestVote) || connecting)
                ? Decision.ASK_AGAIN
                : decision;
    }

    /** The attempts to reach a voter to which there is no connection. */
    private final class Reconnection {

        private final PeerId voter;
        private final long endNanos;
        private CompletableFuture<?> attempt;

        Reconnection(PeerId voter) {
            this.voter = voter;
            this.endNanos = System.nanoTime()
                    + group.roundTrip(voter)
                            .multipliedBy(CONNECT_ROUND_TRIPS)
                            .plus(CONNECT_MARGIN)
                            .toNanos();
            this.attempt = group.connect(voter);
        }

        /** Whether the voter's host has refused the connection, or a living voter would have been reached by now. */
        boolean hasFailed() {
            if (attempt.isDone() && !attempt.isCompletedExceptionally()) {
                attempt = group.connect(voter); // a process that is ending may still have accepted
            }
            return attempt.isCompletedExceptionally() || System.nanoTime() - endNanos >= 0;
        }
    }
}
