package io.tidemark.raft.admin;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.cluster.Members;
import io.tidemark.raft.rpc.PeerStateReply;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Changes a member's address. Raft knows a member only by its address, so the new address joins as a learner and the old
 * one leaves. Each call takes one step from the current configuration. Called only by the administration thread.
 *
 * <p>Invariant: the two addresses are never voters in the same configuration. Otherwise one data directory could
 * acknowledge an entry twice, and be mistaken for two copies.
 */
final class MemberMove {

    private final Members members;
    private final GroupConfiguration group;
    private final Function<PeerId, Optional<PeerStateReply>> askPeer;
    private final LearnerPromotion promotion;
    private final FormatCompatibility formats;
    private final LongSupplier term;
    private final RemainingQuorum quorum;

    /**
     * The term in which this node removed a voter's old address, by node name. Until the new address is a voter, the
     * node looks removed, and only the leader of that term knows the difference.
     */
    private final Map<String, Long> inTransit = new HashMap<>();

    MemberMove(
            Members members,
            GroupConfiguration group,
            Function<PeerId, Optional<PeerStateReply>> askPeer,
            LearnerPromotion promotion,
            FormatCompatibility formats,
            LongSupplier term) {
        this.members = members;
        this.group = group;
        this.askPeer = askPeer;
        this.promotion = promotion;
        this.formats = formats;
        this.term = term;
        this.quorum = new RemainingQuorum(members, group);
    }

    /** Returns the command that moves a member to this address. */
    static String command(String nodeId, PeerId peer) {
        return "tidemark member update " + nodeId + "=" + peer.getEndpoint() + " --execute";
    }

    /** Returns why a node must be moved instead of added or promoted; empty if it is no member at another address. */
    Optional<AdminResult> rejectionAsNewMember(String nodeId, PeerId peer, PeerStateReply state) {
        if (!state.nodeId().equals(nodeId)) {
            return Optional.empty();
        }
        return oldAddress(peer, state)
                .map(old -> AdminResult.rejected("the name node=" + nodeId + " is taken by the member at "
                        + old.getEndpoint() + "; if that member's address changed, run: " + command(nodeId, peer)));
    }

    /** Abandons an unfinished move, because the operator removes the node. */
    void cancel(String nodeId) {
        inTransit.remove(nodeId);
    }

    /** Takes the next step. No membership change may be in progress. */
    AdminResult step(String nodeId, PeerId peer) throws InterruptedException {
        if (peer.equals(members.self())) {
            return members.isCalled(peer, nodeId)
                    ? AdminResult.done("node=" + nodeId + " is the leader at " + peer.getEndpoint())
                    : AdminResult.rejected(
                            "the address " + peer.getEndpoint() + " is taken by the member node=" + members.name(peer));
        }
        Optional<PeerStateReply> response = askPeer.apply(peer);
        if (response.isEmpty()) {
            return AdminResult.askAgain(
                    "no node of this cluster responds at " + peer.getEndpoint() + "; start node=" + nodeId
                            + " there with its data and with that address in members. With TLS, its certificate must include the new host");
        }
        PeerStateReply state = response.get();
        String ownName = state.nodeId() + "=" + state.raftAddress();
        if (!ownName.equals(nodeId + "=" + peer.getEndpoint())) {
            return AdminResult.rejected("the node at " + peer.getEndpoint() + " is " + ownName
                    + " according to its own settings; use that name and address");
        }
        Optional<AdminResult> incompatible = formats.rejection(nodeId, state);
        if (incompatible.isPresent()) {
            return incompatible.get();
        }
        Optional<PeerId> old = oldAddress(peer, state);
        return old.isPresent() ? leave(old.get(), peer, state) : finish(peer, state);
    }

    /**
     * Finds the node's other address in the configuration. A leader that started after the move may know no name for
     * that address, and then relies on the node's own record.
     */
    private Optional<PeerId> oldAddress(PeerId peer, PeerStateReply state) {
        boolean voter = members.inForce().contains(peer);
        return members.peers().stream()
                .filter(member -> !member.equals(peer))
                .filter(member -> members.name(member).equals(state.nodeId())
                        || (!voter && members.name(member).equals(state.lastAddress())))
                .findFirst();
    }

    /** Takes a step while the old address is still a member. */
    private AdminResult leave(PeerId old, PeerId peer, PeerStateReply state) throws InterruptedException {
        String nodeId = state.nodeId();
        if (members.inForce().contains(peer)) {
            return AdminResult.rejected("both " + old.getEndpoint() + " and the voter " + peer.getEndpoint()
                    + " are members; give node=" + nodeId + " an address that no other member has");
        }
        if (runsAt(old)) {
            return AdminResult.rejected("a node still runs at " + old.getEndpoint() + ", the address of node=" + nodeId
                    + "; stop it first");
        }
        if (!members.isMember(peer)) {
            Status added = group.addLearner(peer);
            return added.isOk()
                    ? AdminResult.askAgain("node=" + nodeId + " is catching up at " + peer.getEndpoint())
                    : AdminResult.unknown("adding " + peer.getEndpoint() + " as a learner: " + added.getErrorMsg());
        }
        if (members.inForce().contains(old)) {
            return moveVote(old, peer, state);
        }
        Status removed = group.removeLearner(old);
        return removed.isOk()
                ? finish(peer, state)
                : AdminResult.unknown("removing " + old.getEndpoint() + ": " + removed.getErrorMsg());
    }

    /** The old address may lead to the moved node, for example if only its spelling changed. That does not count. */
    private boolean runsAt(PeerId old) {
        return old.equals(members.self())
                || askPeer.apply(old)
                        .filter(state -> state.raftAddress().equals(Members.address(old)))
                        .isPresent();
    }

    private AdminResult moveVote(PeerId old, PeerId peer, PeerStateReply state) throws InterruptedException {
        String nodeId = state.nodeId();
        if (group.respondingVoters().contains(old)) {
            return AdminResult.askAgain(
                    "a node at " + old.getEndpoint() + " responded to a recent heartbeat; stop it if it is running");
        }
        Optional<AdminResult> obstacle = quorum.lostWithout(nodeId, old)
                .map(AdminResult::rejected)
                .or(() -> promotion.catchingUp(nodeId, state));
        if (obstacle.isPresent()) {
            return obstacle.get();
        }
        // The learner leaves first. In the other order, an interruption would look like a learner's finished move.
        inTransit.put(nodeId, term.getAsLong());
        Status learnerRemoved = group.removeLearner(peer);
        Status removed = learnerRemoved.isOk() ? group.removeVoter(old) : learnerRemoved;
        return removed.isOk()
                ? addVoter(nodeId, peer)
                : AdminResult.unknown("removing " + old.getEndpoint() + ": " + removed.getErrorMsg());
    }

    private AdminResult addVoter(String nodeId, PeerId peer) throws InterruptedException {
        Status added = group.addVoter(peer);
        return added.isOk()
                ? AdminResult.askAgain("node=" + nodeId + " is a voter at " + peer.getEndpoint()
                        + "; the next step checks that it takes part in elections")
                : AdminResult.unknown("making node=" + nodeId + " a voter: " + added.getErrorMsg());
    }

    /** Takes a step once the old address has left. */
    private AdminResult finish(PeerId peer, PeerStateReply state) throws InterruptedException {
        String nodeId = state.nodeId();
        if (members.inForce().contains(peer)) {
            inTransit.remove(nodeId);
            return promotion.enableToLead(nodeId, state);
        }
        if (members.isMember(peer)) {
            return AdminResult.done("node=" + nodeId + " is a learner at " + peer.getEndpoint());
        }
        if (Objects.equals(inTransit.get(nodeId), term.getAsLong())) {
            return addVoter(nodeId, peer);
        }
        return AdminResult.rejected("no member is known as node=" + nodeId
                + ": it was removed, a leader change interrupted its move, or the member list shows only its old address."
                + " Remove that address if it is listed. Then run: tidemark member add " + nodeId + "="
                + peer.getEndpoint()
                + " --execute, and promote the node if it was a voter");
    }
}
