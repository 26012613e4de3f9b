package io.tidemark.raft.admin;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.admin.SickLeaderWatch.Sickness;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.cluster.Members;
import io.tidemark.raft.rpc.PeerStateReply;
import io.tidemark.raft.write.OffsetCommitBatcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership while commits wait in the queue, so that clients see no errors. Called only by the
 * administration thread.
 */
final class LeadershipTransfer {

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);

    private static final Duration PAUSE_TIMEOUT = Duration.ofMillis(200);

    /** A voter that is more entries behind would delay all commits until the transfer times out. */
    private static final long SUCCESSOR_BEHIND_MAX = 1_000;

    private final Node node;
    private final Members members;
    private final GroupConfiguration group;
    private final Leadership leadership;
    private final OffsetCommitBatcher batcher;
    private final Predicate<PeerId> isSick;
    private final Duration electionTimeout;

    /** Decides whether the transfer goes ahead. Evaluated after the batcher has paused. */
    @FunctionalInterface
    private interface Precondition {

        /** Returns whether to transfer; {@code drained} is true if all batches in flight were settled in time. */
        boolean holds(boolean drained);
    }

    LeadershipTransfer(
            Node node,
            Members members,
            GroupConfiguration group,
            Leadership leadership,
            OffsetCommitBatcher batcher,
            Predicate<PeerId> isSick,
            Duration electionTimeout) {
        this.node = node;
        this.members = members;
        this.group = group;
        this.leadership = leadership;
        this.batcher = batcher;
        this.isSick = isSick;
        this.electionTimeout = electionTimeout;
    }

    /** Transfers leadership to this node or, if {@code nodeId} is empty, to any responsive voter. */
    AdminResult transfer(String nodeId) throws InterruptedException {
        Optional<PeerId> target = members.peer(nodeId);
        if (!nodeId.isEmpty() && target.isEmpty()) {
            return AdminResult.rejected(members.unknown(nodeId));
        }
        if (target.isPresent() && target.get().equals(members.self())) {
            return AdminResult.done("node=" + nodeId + " is already the leader");
        }
        if (target.isPresent() && !members.inForce().contains(target.get())) {
            return AdminResult.rejected("node=" + nodeId + " is not a voter");
        }
        Optional<PeerId> leader = handOverToAny(target.map(List::of).orElseGet(this::otherVoters), drained -> true);
        if (leader.isPresent()) {
            String leads = "node=" + members.name(leader.get()) + " is now the leader";
            return target.isEmpty() || target.equals(leader)
                    ? AdminResult.done(leads)
                    : AdminResult.askAgain(leads + ": it won the election that was intended for node=" + nodeId);
        }
        return leadership.view().isLeader()
                ? AdminResult.rejected("no other voter took over in time; this node is still the leader")
                : AdminResult.unknown("this node gave up leadership, but no new leader is known");
    }

    /**
     * Transfers leadership to any responsive voter.
     *
     * @param onlyDrained whether to cancel the transfer if batches are still in flight, whose outcome could become
     *     unknown
     * @return the new leader; empty if this node is still the leader or no leader is known
     */
    Optional<PeerId> handOver(boolean onlyDrained) throws InterruptedException {
        return handOverToAny(otherVoters(), drained -> drained || !onlyDrained);
    }

    /**
     * Transfers leadership because this node's disk has stalled. Requires that the other voters are a majority and have
     * committed every proposed entry. If their disks were stalled too, they could not elect a leader.
     *
     * @param stalled whether the same write to this node's log is still in progress
     */
    Optional<PeerId> handOverForStall(BooleanSupplier stalled) throws InterruptedException {
        List<PeerId> others = otherVoters();
        if (others.size() <= members.inForce().size() / 2) {
            return Optional.empty();
        }
        return handOverToAny(
                others,
                drained -> drained && group.committedIndex() >= node.getLastLogIndex() && stalled.getAsBoolean());
    }

    /** Transfers leadership to a voter that is free of this node's sickness. Does nothing if there is none. */
    Optional<PeerId> handOverFor(Sickness sickness, Function<PeerId, Optional<PeerStateReply>> askPeer)
            throws InterruptedException {
        long appliedMin = group.committedIndex() - SUCCESSOR_BEHIND_MAX;
        Map<PeerId, PeerStateReply> others = new HashMap<>();
        for (PeerId voter : otherVoters()) {
            askPeer.apply(voter)
                    .filter(state -> state.appliedIndex() >= appliedMin)
                    .ifPresent(state -> others.put(voter, state));
        }
        return handOverToAny(sickness.successors(others, members.inForce().size()), drained -> true);
    }

    /** Returns the other responsive voters, in random order, but those last that would have to hand over again. */
    private List<PeerId> otherVoters() {
        List<PeerId> others = new ArrayList<>(group.respondingVoters());
        others.remove(members.self());
        Collections.shuffle(others);
        List<PeerId> sick = others.stream().filter(isSick).toList();
        others.sort(Comparator.comparing(sick::contains));
        return others;
    }

    private Optional<PeerId> handOverToAny(List<PeerId> candidates, Precondition precondition)
            throws InterruptedException {
        for (PeerId candidate : candidates) {
            Optional<PeerId> leader = handOverTo(candidate, precondition);
            if (leader.isPresent() || !leadership.view().isLeader()) {
                return leader;
            }
        }
        return Optional.empty();
    }

    /** Tries one candidate. Commits wait during the attempt, and resume immediately if it fails. */
    private Optional<PeerId> handOverTo(PeerId candidate, Precondition precondition) throws InterruptedException {
        try {
            boolean drained = batcher.pause(PAUSE_TIMEOUT);
            if (!precondition.holds(drained)) {
                return Optional.empty();
            }
            if (!drained) {
                LOG.warn("some entries were still in flight after {} ms", PAUSE_TIMEOUT.toMillis());
            }
            long term = leadership.view().term();
            Status started = node.transferLeadershipTo(candidate);
            if (started.isOk()) {
                return awaitOtherLeader(term);
            }
            LOG.warn("cannot transfer leadership to {}: {}", candidate, started.getErrorMsg());
            return Optional.empty();
        } finally {
            batcher.resume();
        }
    }

    /**
     * Waits for a new leader. JRaft aborts the transfer after an election timeout, and this node then stays leader in
     * the same term.
     */
    private Optional<PeerId> awaitOtherLeader(long term) throws InterruptedException {
        Duration longest = electionTimeout.multipliedBy(3);
        Leadership.View lost = leadership.await(view -> !view.isLeader(), longest);
        if (lost.isLeader()) {
            return Optional.empty();
        }
        Leadership.View view = leadership.await(Leadership.View::hasLeader, longest);
        return view.isFollower() && view.term() > term ? Optional.of(view.leaderPeer()) : Optional.empty();
    }
}
