package io.tidemark.raft.cluster;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RaftClientService;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.rpc.PeerStateReply;
import io.tidemark.raft.rpc.RaftRpc;
import java.util.List;
import java.util.Optional;

/**
 * The current members other than this node. Each has two connections: JRaft's, and Tidemark's own, which carries
 * forwarded commits and state requests. Thread-safe.
 */
public final class OtherMembers implements PeerConnections.Peers {

    private final Node node;
    private final RaftRpc rpc;
    private final Members members;
    private final PeerDirectory directory;

    public OtherMembers(Node node, RaftRpc rpc, Members members, PeerDirectory directory) {
        this.node = node;
        this.rpc = rpc;
        this.members = members;
        this.directory = directory;
    }

    @Override
    public void refreshTls() {
        rpc.refreshTls();
    }

    @Override
    public List<Endpoint> addresses() {
        return members.others();
    }

    /** Whether JRaft's client is connected to the peer. */
    @Override
    public boolean isConnected(Endpoint peer) {
        return jraft().isConnected(peer);
    }

    @Override
    public void connect(Endpoint peer) {
        jraft().checkConnection(peer, true);
    }

    /** As {@link PeerDirectory#ask}, for a node that may become a member. Its replicator will need JRaft's connection. */
    public Optional<PeerStateReply> connectAndAsk(PeerId node) {
        connect(node.getEndpoint());
        return directory.ask(node);
    }

    /** Requests the peer's state. If Tidemark's own client is not connected, only starts connecting. */
    @Override
    public void ask(Endpoint peer) {
        // With TLS, the members would reject the requests of a node that has not joined yet.
        if (rpc.connected(peer) && !members.inForce().isEmpty()) {
            directory.refresh(new PeerId(peer, 0));
        }
    }

    /** Returns JRaft's client, which exists once the node has started. */
    private RaftClientService jraft() {
        return ((NodeImpl) node).getRpcService();
    }
}
