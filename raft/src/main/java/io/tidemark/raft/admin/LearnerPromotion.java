package io.tidemark.raft.admin;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.cluster.Members;
import io.tidemark.raft.rpc.PeerStateReply;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a learner a voter, and sees to it that it can also lead: one that was started as a learner lacks an election
 * timer (see {@link ElectionTimerWatch}) until leadership has moved once. The administration's thread alone calls it.
 */
final class LearnerPromotion {

    private static final Logger LOG = LoggerFactory.getLogger(LearnerPromotion.class);

    private final Members members;
    private final GroupConfiguration group;
    private final HandOver handOver;

    /** Hands leadership to some other voter, see {@link LeadershipTransfer#handOver(boolean)}. */
    @FunctionalInterface
    interface HandOver {
        Optional<PeerId> handOver(boolean onlyDrained) throws InterruptedException;
    }

    LearnerPromotion(Members members, GroupConfiguration group, HandOver handOver) {
        this.members = members;
        this.group = group;
        this.handOver = handOver;
    }

    /** Makes a learner that has answered so a voter, if it has caught up. */
    AdminResult makeVoter(String nodeId, PeerId peer, PeerStateReply state) throws InterruptedException {
        LearnerProgress progress =
                new LearnerProgress(state.appliedIndex(), members.configurationIndex(), group.committedIndex());
        if (!progress.isCaughtUp()) {
            // A learner that was started beside a single voter applies what it has in its log only when another entry
            // comes.
            group.moveLogOn();
            return AdminResult.askAgain(
                    "node=" + nodeId + " is a learner and catches up, " + progress.behind() + " entries behind");
        }
        // JRaft stops the replicator of a learner that turns voter in one change, so it is two.
        Status removed = group.removeLearner(peer);
        Status added = removed.isOk() ? group.addVoter(peer) : removed;
        if (added.isOk()) {
            return AdminResult.askAgain("node=" + nodeId + " is a voter; whether it takes part is asked next");
        }
        LOG.warn("node={} could not be made a voter: {}", nodeId, added);
        Status back = group.addLearner(peer);
        return back.isOk()
                ? AdminResult.askAgain(
                        "node=" + nodeId + " could not be made a voter and is a learner again: " + added.getErrorMsg())
                : AdminResult.unknown("making node=" + nodeId + " a voter: " + added.getErrorMsg());
    }

    /** Moves leadership if this voter, which has answered so, would not stand for election otherwise. */
    AdminResult enableToLead(String nodeId, PeerStateReply state) throws InterruptedException {
        if (!state.lacksElectionTimer()) {
            return AdminResult.done("node=" + nodeId + " is a voter and takes part");
        }
        // When the new term begins it has to know that it is no learner.
        boolean knows = state.appliedIndex() >= members.configurationIndex();
        // Nobody asked for this move, so it must not cost a commit its outcome: it waits for a moment without any.
        return knows && handOver.handOver(true).isPresent()
                ? AdminResult.done("node=" + nodeId + " is a voter and takes part")
                : AdminResult.askAgain(
                        "node=" + nodeId + " is a voter, and stands for election once leadership has moved; ask again");
    }
}
