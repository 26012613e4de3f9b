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

    /**
     * A leader steps down if a majority has been silent for this long. The silence counts from the last heartbeat, so the pause between
     * two heartbeats is added. Reads use no lease.
     */
    @Override
    public int getLeaderLeaseTimeoutMs() {
        int heartbeatMillis = super.getElectionTimeoutMs() / getRaftOptions().getElectionHeartbeatFactor();
        return (int) (getElectionTimeoutMs() * 8L / 10) + heartbeatMillis;
    }

    RaftRpc rpc() {
        return rpc;
    }
}
