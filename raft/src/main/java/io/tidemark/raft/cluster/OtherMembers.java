package io.tidemark.raft.cluster;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RaftClientService;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.rpc.RaftRpc;
import java.util.List;

/**
 * The members of the configuration in force but this one. There are two connections to each: JRaft's, and that of our
 * own client, which carries forwarded commits and questions. Any thread.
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

    /** Whether JRaft's client has a connection to it. */
    @Override
    public boolean isConnected(Endpoint peer) {
        return jraft().isConnected(peer);
    }

    @Override
    public void connect(Endpoint peer) {
        jraft().connect(peer);
    }

    /** Has our own client connect first if it is not. */
    @Override
    public void ask(Endpoint peer) {
        if (rpc.connected(peer)) {
            directory.refresh(new PeerId(peer, 0));
        }
    }

    /** There once the node is started. */
    private RaftClientService jraft() {
        return ((NodeImpl) node).getRpcService();
    }
}
