package io.tidemark.raft.rpc;

import com.alipay.sofa.jraft.option.NodeOptions;

/**
 * JRaft's node options plus the node's Raft port. JRaft passes them to {@link PeerRpcFactory}, which gives JRaft's
 * client the port's TLS setup and resolved names.
 */
public final class PeerNodeOptions extends NodeOptions {

    private final RaftRpc rpc;
    private volatile boolean adapting;

    public PeerNodeOptions(RaftRpc rpc) {
        this.rpc = rpc;
    }

    /** Makes the {@link ElectionTimeout} apply. Call once JRaft has derived its timers' periods from the configured timeout. */
    public void adaptTimeouts() {
        adapting = true;
    }

    @Override
    public int getElectionTimeoutMs() {
        int configured = super.getElectionTimeoutMs();
        return adapting ? rpc.electionTimeout().millis(configured) : configured;
    }

    @Override
    public int getLeaderLeaseTimeoutMs() {
        return (int) ((long) getElectionTimeoutMs() * getLeaderLeaseTimeRatio() / 100);
    }

    RaftRpc rpc() {
        return rpc;
    }
}
