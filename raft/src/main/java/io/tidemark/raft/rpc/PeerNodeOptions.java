package io.tidemark.raft.rpc;

import com.alipay.sofa.jraft.option.NodeOptions;

/**
 * JRaft's node options plus the node's Raft port. JRaft passes them to {@link PeerRpcFactory}, which gives JRaft's
 * client the port's TLS setup and resolved names.
 */
public final class PeerNodeOptions extends NodeOptions {

    private final RaftRpc rpc;

    public PeerNodeOptions(RaftRpc rpc) {
        this.rpc = rpc;
    }

    RaftRpc rpc() {
        return rpc;
    }
}
