package io.tidemark.raft.node;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.StoreStatus;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.cluster.Members;
import io.tidemark.raft.cluster.PeerDirectory;
import io.tidemark.raft.rpc.PeerStateReply;
import io.tidemark.table.TableSummary;
import java.util.List;
import java.util.function.Supplier;

/** Reports this node's state to its clients and to the other members, from cached values. Thread-safe; never blocks. */
public final class NodeState {

    private final StoreSettings settings;
    private final LocalMember localMember;
    private final Members members;
    private final Leadership leadership;
    private final PeerDirectory peers;
    private final Supplier<List<String>> warnings;

    /** Creates the reporter; {@code warnings} supplies the node's active warnings, one line each. */
    public NodeState(
            StoreSettings settings,
            LocalMember localMember,
            Members members,
            Leadership leadership,
            PeerDirectory peers,
            Supplier<List<String>> warnings) {
        this.settings = settings;
        this.localMember = localMember;
        this.members = members;
        this.leadership = leadership;
        this.peers = peers;
        this.warnings = warnings;
    }

    /** Returns the state for clients. */
    public StoreStatus status(String clusterId, TableSummary table) {
        Leadership.View view = leadership.view();
        String leader = "";
        String leaderClient = "";
        if (view.isLeader()) {
            leader = settings.nodeId();
            leaderClient = settings.clientAddress();
        } else if (view.isFollower()) {
            leader = members.name(view.leaderPeer());
            leaderClient = clientAddress(view.leaderPeer());
        }
        return new StoreStatus(
                settings.nodeId(),
                clusterId,
                localMember.role(),
                leader,
                leaderClient,
                view.term(),
                table,
                members.list(this::clientAddress),
                warnings.get());
    }

    /** Returns the state for another member. */
    public PeerStateReply peerState(String groupId, boolean lacksElectionTimer, int formatLevel) {
        return new PeerStateReply(
                groupId,
                settings.nodeId(),
                Members.address(members.self()),
                settings.clientAddress(),
                AppliedIndex.of(localMember.node()),
                lacksElectionTimer,
                localMember.role().name(),
                leadership.view().term(),
                String.join("\n", warnings.get()),
                FormatLevel.NEWEST,
                formatLevel);
    }

    /** Returns a member's client address, or "" until the member has reported it. */
    private String clientAddress(PeerId member) {
        if (member.equals(members.self())) {
            return settings.clientAddress();
        }
        peers.learn(member);
        return peers.clientAddress(member);
    }
}
