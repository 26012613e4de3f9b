package io.tidemark.raft.admin;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.cluster.Members;
import io.tidemark.raft.write.OffsetCommitBatcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves leadership on purpose, so that no client notices. The administration's thread alone calls it. */
final class LeadershipTransfer {

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);

    private static final Duration PAUSE_TIMEOUT = Duration.ofMillis(200);

    private final Node node;
    private final Members members;
    private final GroupConfiguration group;
    private final Leadership leadership;
    private final OffsetCommitBatcher batcher;
    private final Duration electionTimeout;

    /** Whether leadership is to move; asked once nothing more is proposed. */
    @FunctionalInterface
    private interface Precondition {

        /** @param drained whether all that was under way was settled in time */
        boolean holds(boolean drained);
    }

    LeadershipTransfer(
            Node node,
            Members members,
            GroupConfiguration group,
            Leadership leadership,
            OffsetCommitBatcher batcher,
            Duration electionTimeout) {
        this.node = node;
        this.members = members;
        this.group = group;
        this.leadership = leadership;
        this.batcher = batcher;
        this.electionTimeout = electionTimeout;
    }

    /** @param nodeId who is to lead, or "" for any voter that answers */
    AdminResult transfer(String nodeId) throws InterruptedException {
        Optional<PeerId> target = members.peer(nodeId);
        if (!nodeId.isEmpty() && target.isEmpty()) {
            return AdminResult.refused(members.unknown(nodeId));
        }
        if (target.isPresent() && target.get().equals(members.self())) {
            return AdminResult.done("node=" + nodeId + " leads already");
        }
        if (target.isPresent() && !members.inForce().contains(target.get())) {
            return AdminResult.refused("node=" + nodeId + " is not a voter");
        }
        Optional<PeerId> leader = handOverToAny(target.map(List::of).orElseGet(this::otherVoters), drained -> true);
        if (leader.isPresent()) {
            String leads = "node=" + members.name(leader.get()) + " leads now";
            return target.isEmpty() || target.equals(leader)
                    ? AdminResult.done(leads)
                    : AdminResult.askAgain(leads + ", it won the election that was meant for node=" + nodeId);
        }
        return leadership.view().isLeader()
                ? AdminResult.refused("no other voter could take over in time; this node still leads")
                : AdminResult.unknown("this node leads no longer, and no other one is known to");
    }

    /**
     * Hands leadership to some other voter that answers.
     *
     * @param onlyDrained whether leadership stays rather than leave entries under way without a known outcome
     * @return the new leader; empty when this node leads on, or nobody knows who does
     */
    Optional<PeerId> handOver(boolean onlyDrained) throws InterruptedException {
        return handOverToAny(otherVoters(), drained -> drained || !onlyDrained);
    }

    /**
     * Hands leadership over if the others do without this node's disk: they are a majority, and have committed all that was
     * proposed while it stood. When their disks stand too, or are as slow, they could elect nobody.
     *
     * @param stalled whether the same write to this node's log is still under way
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

    /** The voters that answer, in random order. */
    private List<PeerId> otherVoters() {
        List<PeerId> others = new ArrayList<>(group.answeringVoters());
        others.remove(members.self());
        Collections.shuffle(others);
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

    /** Tries one candidate; commits wait meanwhile, and go on at once when it did not take over. */
    private Optional<PeerId> handOverTo(PeerId candidate, Precondition precondition) throws InterruptedException {
        try {
            boolean drained = batcher.pause(PAUSE_TIMEOUT);
            if (!precondition.holds(drained)) {
                return Optional.empty();
            }
            if (!drained) {
                LOG.warn("Some entries were still under way after {} ms", PAUSE_TIMEOUT.toMillis());
            }
            long term = leadership.view().term();
            Status started = node.transferLeadershipTo(candidate);
            if (started.isOk()) {
                return awaitOtherLeader(term);
            }
            LOG.warn("Leadership cannot go to {}: {}", candidate, started.getErrorMsg());
            return Optional.empty();
        } finally {
            batcher.resume();
        }
    }

    /**
     * Waits until another node leads. JRaft gives up after an election timeout, and then this node leads on in the same
     * term.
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
