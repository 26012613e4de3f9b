package io.tidemark.raft.admin;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.raft.cluster.Members;
import io.tidemark.raft.rpc.PeerStateReply;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Adds, promotes, removes, replaces and moves members on the leader. Each call takes one step from the current configuration,
 * so a request can be repeated after any failure, on any leader. Called only by the administration thread.
 *
 * <p>Every node joins as a learner, and voters change one at a time. During a change, JRaft's ReadIndex counts only the
 * new configuration, which is safe only if the old and new majorities overlap.
 */
final class MembershipChanges {

    private static final AdminResult IN_FLIGHT = AdminResult.askAgain(
            "a membership change is in progress; try again, or restart the leader if it does not finish");

    private final Members members;
    private final GroupConfiguration group;
    private final Function<PeerId, Optional<PeerStateReply>> askPeer;
    private final LearnerPromotion promotion;
    private final LearnerPromotion.HandOver handOver;

    private final FormatCompatibility formats;
    private final LongSupplier term;
    private final RemainingQuorum quorum;
    private final MemberMove move;

    /**
     * The term in which this node last began to promote or replace a member. Both take the member out of the
     * configuration and put it back, and in between it looks like a removed node. Only the leader of that term knows the
     * difference, so no other leader puts such a node back.
     */
    private final Map<PeerId, Long> inTransit = new HashMap<>();

    /**
     * @param askPeer requests a node's state, blocking for a bounded time; empty if the node does not respond
     * @param term the current Raft term
     */
    MembershipChanges(
            Members members,
            GroupConfiguration group,
            Function<PeerId, Optional<PeerStateReply>> askPeer,
            LearnerPromotion promotion,
            LearnerPromotion.HandOver handOver,
            FormatCompatibility formats,
            LongSupplier term) {
        this.members = members;
        this.group = group;
        this.askPeer = askPeer;
        this.promotion = promotion;
        this.handOver = handOver;
        this.formats = formats;
        this.term = term;
        this.quorum = new RemainingQuorum(members, group);
        this.move = new MemberMove(members, group, askPeer, promotion, formats, term);
    }

    /**
     * Adds a learner. The node must respond at that address with that name, because a mistyped address would add a
     * member that can never be started.
     */
    AdminResult add(MemberAddress member) throws InterruptedException {
        if (isInFlight()) {
            return IN_FLIGHT;
        }
        String nodeId = member.nodeId();
        PeerId peer = new PeerId(member.endpoint(), 0);
        Optional<PeerStateReply> state = askPeer.apply(peer); // also records the node's name
        Optional<AdminResult> moved = state.flatMap(reply -> move.rejectionAsNewMember(nodeId, peer, reply));
        if (moved.isPresent()) {
            return moved.get();
        }
        Optional<PeerId> namesake = members.inForce(nodeId);
        if (namesake.isPresent() && !namesake.get().equals(peer)) {
            return AdminResult.rejected("the name node=" + nodeId + " is taken by the member at "
                    + namesake.get().getEndpoint() + "; if that member's address changed, run: "
                    + MemberMove.command(nodeId, peer));
        }
        if (members.isMember(peer)) {
            String name = members.name(peer);
            boolean nameless = name.equals(Members.address(peer));
            return name.equals(nodeId) || nameless
                    ? AdminResult.done("node=" + nodeId + " is a " + role(peer) + " already")
                    : AdminResult.rejected(
                            "the address " + peer.getEndpoint() + " is taken by the member node=" + name);
        }
        if (state.isEmpty()) {
            return AdminResult.askAgain("no node of this cluster responds at " + peer.getEndpoint() + "; start node="
                    + nodeId + " there with an empty directory, and it will wait to be added");
        }
        String ownName = state.get().nodeId() + "=" + state.get().raftAddress();
        if (!ownName.equals(nodeId + "=" + peer.getEndpoint())) {
            return AdminResult.rejected("the node at " + peer.getEndpoint() + " is " + ownName
                    + " according to its own settings; add it with that name and address");
        }
        Optional<AdminResult> incompatible = formats.rejection(nodeId, state.get());
        if (incompatible.isPresent()) {
            return incompatible.get();
        }
        Status added = group.addLearner(peer);
        return added.isOk()
                ? AdminResult.done(
                        "node=" + nodeId + " is a learner now and is catching up; promote it to make it a voter")
                : AdminResult.unknown("adding node=" + nodeId + " as a learner: " + added.getErrorMsg());
    }

    /** Changes the address of a member. */
    AdminResult update(MemberAddress member) throws InterruptedException {
        return isInFlight() ? IN_FLIGHT : move.step(member.nodeId(), new PeerId(member.endpoint(), 0));
    }

    /** Promotes a learner to voter once it has caught up. */
    AdminResult promote(String nodeId) throws InterruptedException {
        return step(nodeId, (name, peer) -> advance(name, peer, this::awaitResponse));
    }

    /** Advances a responsive node by one step: to learner, to voter, then to a voter with an election timer. */
    private AdminResult advance(String nodeId, PeerId peer, Step ifSilent) throws InterruptedException {
        if (peer.equals(members.self())) {
            return AdminResult.done("node=" + nodeId + " is the leader, so it is a voter and takes part");
        }
        Optional<PeerStateReply> state = askPeer.apply(peer);
        if (state.isEmpty()) {
            return ifSilent.take(nodeId, peer);
        }
        Optional<AdminResult> incompatible = formats.rejection(nodeId, state.get());
        if (incompatible.isPresent()) {
            return incompatible.get();
        }
        if (members.inForce().getLearners().contains(peer)) {
            Optional<AdminResult> moved = move.rejectionAsNewMember(state.get().nodeId(), peer, state.get());
            if (moved.isPresent()) {
                return moved.get();
            }
            inTransit.put(peer, term.getAsLong());
            return promotion.makeVoter(nodeId, peer, state.get());
        }
        if (members.inForce().contains(peer)) {
            return promotion.enableToLead(nodeId, state.get());
        }
        // An interrupted promotion leaves the node outside the configuration. Add it again if it still has this name.
        return members.isCalled(peer, nodeId) ? putBack(nodeId, peer) : noMember(nodeId, peer);
    }

    private AdminResult awaitResponse(String nodeId, PeerId peer) {
        return members.isMember(peer)
                ? AdminResult.askAgain("node=" + nodeId + " is a " + role(peer) + " and does not respond at "
                        + peer.getEndpoint() + "; start it if it is not running")
                : noMember(nodeId, peer);
    }

    private static AdminResult noMember(String nodeId, PeerId peer) {
        return AdminResult.rejected("node=" + nodeId
                + " is not a member: it was removed, or a leader change interrupted its promotion or replacement."
                + " To admit it, start it and add it first: tidemark member add " + nodeId + "=" + peer.getEndpoint()
                + " --execute");
    }

    private String role(PeerId member) {
        return members.inForce().contains(member) ? "voter" : "learner";
    }

    /** Removes a voter or a learner. */
    AdminResult remove(String nodeId) throws InterruptedException {
        return step(nodeId, this::remove);
    }

    private AdminResult remove(String nodeId, PeerId peer) throws InterruptedException {
        inTransit.remove(peer);
        move.cancel(members.name(peer));
        if (!members.isMember(peer)) {
            return AdminResult.done("node=" + nodeId + " is not a member");
        }
        if (members.inForce().getLearners().contains(peer)) {
            return gone(nodeId, group.removeLearner(peer));
        }
        Optional<String> quorumLost = quorum.lostWithout(nodeId, peer);
        if (quorumLost.isPresent()) {
            return AdminResult.rejected(quorumLost.get());
        }
        if (peer.equals(members.self())) {
            return handOver.handOver(false)
                    .map(leader -> AdminResult.askAgain("node=" + nodeId + " transferred leadership to node="
                            + members.name(leader) + "; the next step removes it"))
                    .orElseGet(() -> AdminResult.rejected(
                            "node=" + nodeId + " is the leader, and no other voter took over in time; try again"));
        }
        return gone(nodeId, group.removeVoter(peer));
    }

    private AdminResult gone(String nodeId, Status outcome) {
        if (!outcome.isOk()) {
            return AdminResult.unknown("removing node=" + nodeId + ": " + outcome.getErrorMsg());
        }
        return AdminResult.done(
                "node=" + nodeId + " was removed; stop it. " + members.inForce().size() + " voters remain");
    }

    /** Restores a voter that lost its disk: removes it, adds it as a learner, then promotes it. */
    AdminResult replace(String nodeId) throws InterruptedException {
        return step(nodeId, (name, peer) -> advance(name, peer, this::replaceSilent));
    }

    private AdminResult replaceSilent(String nodeId, PeerId peer) throws InterruptedException {
        if (members.inForce().contains(peer)) {
            return takeOut(nodeId, peer);
        }
        return members.isMember(peer) ? awaitResponse(nodeId, peer) : putBack(nodeId, peer);
    }

    private AdminResult takeOut(String nodeId, PeerId peer) throws InterruptedException {
        if (group.respondingVoters().contains(peer)) {
            // A single timed-out state request is no reason to remove a voter that responds to heartbeats.
            return AdminResult.askAgain(
                    "node=" + nodeId + " is a voter and responded to a recent heartbeat; if it is down, try again");
        }
        Optional<String> quorumLost = quorum.lostWithout(nodeId, peer);
        if (quorumLost.isPresent()) {
            return AdminResult.rejected(quorumLost.get());
        }
        inTransit.put(peer, term.getAsLong());
        Status removed = group.removeVoter(peer);
        return removed.isOk()
                ? putBack(nodeId, peer)
                : AdminResult.unknown("removing node=" + nodeId + " from the voters: " + removed.getErrorMsg());
    }

    private AdminResult putBack(String nodeId, PeerId peer) throws InterruptedException {
        if (!Objects.equals(inTransit.get(peer), term.getAsLong())) {
            return noMember(nodeId, peer);
        }
        Status added = group.addLearner(peer);
        return added.isOk()
                ? AdminResult.askAgain("node=" + nodeId + " is a learner now; start it if it is not running")
                : AdminResult.unknown("adding node=" + nodeId + " as a learner: " + added.getErrorMsg());
    }

    /** A step for a known node. */
    @FunctionalInterface
    private interface Step {
        AdminResult take(String nodeId, PeerId peer) throws InterruptedException;
    }

    /** Runs a step for the named node, unless the name is unknown or a membership change is in progress. */
    private AdminResult step(String nodeId, Step step) throws InterruptedException {
        Optional<PeerId> known = members.peer(nodeId);
        if (known.isEmpty()) {
            // This includes a node that a failed leader left outside the configuration before this node learned its
            // name.
            return AdminResult.rejected(members.unknown(nodeId) + "; to make it a member, add it first");
        }
        if (isInFlight()) {
            return IN_FLIGHT;
        }
        return step.take(nodeId, known.get());
    }

    /** Whether a membership change is in progress. */
    private boolean isInFlight() {
        return group.isChanging() || members.committed(group.committedIndex()).isEmpty();
    }
}
