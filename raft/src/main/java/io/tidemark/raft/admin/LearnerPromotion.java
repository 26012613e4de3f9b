package io.tidemark.raft.admin;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.cluster.Members;
import io.tidemark.raft.rpc.PeerStateReply;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Promotes a learner to voter, and makes sure that it can be elected. A node that started as a learner has no election
 * timer until leadership has changed once; see {@link ElectionTimerWatch}. Called only by the administration thread.
 */
final class LearnerPromotion {

    private static final Logger LOG = LoggerFactory.getLogger(LearnerPromotion.class);

    private final Members members;
    private final GroupConfiguration group;
    private final HandOver handOver;

    /** Transfers leadership to another voter; see {@link LeadershipTransfer#handOver(boolean)}. */
    @FunctionalInterface
    interface HandOver {
        Optional<PeerId> handOver(boolean onlyDrained) throws InterruptedException;
    }

    LearnerPromotion(Members members, GroupConfiguration group, HandOver handOver) {
        this.members = members;
        this.group = group;
        this.handOver = handOver;
    }

    /** Returns why a learner cannot become a voter yet; empty if its reported state shows that it has caught up. */
    Optional<AdminResult> catchingUp(String nodeId, PeerStateReply state) {
        LearnerProgress progress =
                new LearnerProgress(state.appliedIndex(), members.configurationIndex(), group.committedIndex());
        if (progress.isCaughtUp()) {
            return Optional.empty();
        }
        // A learner that was started beside a single voter applies its log only when another entry arrives.
        group.moveLogOn();
        return Optional.of(AdminResult.askAgain(
                "node=" + nodeId + " is a learner and is catching up, " + progress.behind() + " entries behind"));
    }

    /** Promotes a learner if it has caught up. */
    AdminResult makeVoter(String nodeId, PeerId peer, PeerStateReply state) throws InterruptedException {
        Optional<AdminResult> behind = catchingUp(nodeId, state);
        if (behind.isPresent()) {
            return behind.get();
        }
        // Use two changes, because JRaft stops the replicator of a learner that becomes a voter in one change.
        Status removed = group.removeLearner(peer);
        Status added = removed.isOk() ? group.addVoter(peer) : removed;
        if (added.isOk()) {
            return AdminResult.askAgain(
                    "node=" + nodeId + " is a voter; the next step checks that it takes part in elections");
        }
        LOG.warn("node={} could not be made a voter: {}", nodeId, added);
        Status back = group.addLearner(peer);
        return back.isOk()
                ? AdminResult.askAgain(
                        "node=" + nodeId + " could not be made a voter and is a learner again: " + added.getErrorMsg())
                : AdminResult.unknown("making node=" + nodeId + " a voter: " + added.getErrorMsg());
    }

    /** Transfers leadership if this voter reports no election timer. The new term starts the timer. */
    AdminResult enableToLead(String nodeId, PeerStateReply state) throws InterruptedException {
        if (!state.lacksElectionTimer()) {
            return AdminResult.done("node=" + nodeId + " is a voter and takes part");
        }
        // The node must have applied its promotion before the new term begins.
        boolean knows = state.appliedIndex() >= members.configurationIndex();
        // The operator did not request this transfer, so it must not cause unknown outcomes. It requires that no batch
        // is in flight.
        return knows && handOver.handOver(true).isPresent()
                ? AdminResult.done("node=" + nodeId + " is a voter and takes part")
                : AdminResult.askAgain("node=" + nodeId
                        + " is a voter, but needs a leadership transfer before it can stand for election;"
                        + " try again");
    }
}
