package io.tidemark.raft.node;

import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.rpc.PeerNodeOptions;
import io.tidemark.raft.rpc.RaftRpc;

/** Builds Tidemark's JRaft options. Comments give the reasons for departing from JRaft's defaults. */
public final class RaftOptionsFactory {

    private static final int KIB = 1024;

    /** An idle follower learns of the last commit from a heartbeat, so a long election timeout does not slow them down. */
    private static final int HEARTBEAT_MILLIS = 100;

    private RaftOptionsFactory() {}

    /**
     * Creates the options.
     *
     * @param rpc the node's Raft port
     */
    public static NodeOptions nodeOptions(StoreSettings settings, RaftRpc rpc) {
        NodeOptions options = new PeerNodeOptions(rpc);
        options.setRaftOptions(raftOptions(settings));
        options.setElectionTimeoutMs(settings.electionTimeoutMillis());
        // SnapshotScheduler takes the snapshots. JRaft's timer empties the log when there is nothing new to save, and a
        // follower that misses one entry then needs a full snapshot.
        options.setSnapshotIntervalSecs(0);
        // Membership changes must use Tidemark's admin API, because JRaft's CLI service does not check its callers.
        options.setDisableCli(true);
        // An unshared timer is a thread that wakes up each millisecond.
        options.setSharedTimerPool(true);
        options.setSharedElectionTimer(true);
        options.setSharedVoteTimer(true);
        options.setSharedStepDownTimer(true);
        options.setSharedSnapshotTimer(true);
        options.setTimerPoolSize(2);
        // The default of 26 threads is too many for the responses of two peers.
        options.setRpcProcessorThreadPoolSize(8);
        // A silent peer gets a new connection attempt this often, so a host that returns is soon reached.
        options.setRpcConnectTimeoutMs(settings.electionTimeoutMillis());
        return options;
    }

    private static RaftOptions raftOptions(StoreSettings settings) {
        RaftOptions options = new RaftOptions();
        options.setSync(settings.sync());
        // The vote and the term are fsynced even when the log is not: a forgotten vote elects two leaders.
        options.setSyncMeta(true);
        options.setMaxElectionDelayMs(settings.electionJitterMillis());
        // Heartbeats are most of an idle node's work. A follower must get three in each election timeout.
        options.setElectionHeartbeatFactor(Math.max(3, settings.electionTimeoutMillis() / HEARTBEAT_MILLIS));
        options.setReadOnlyOptions(ReadOnlyOption.ReadOnlySafe);
        // A follower that is far behind must not slow down the heartbeats of a ReadIndex (sofa-jraft #1232).
        options.setMaxReadIndexLag(2000);
        // Entries are batches: fewer and larger than JRaft's defaults expect.
        options.setDisruptorBufferSize(1024);
        options.setApplyBatch(64);
        options.setMaxAppendBufferSize(1024 * KIB);
        // Heartbeats queue behind these requests, so a follower that catches up would look dead with a larger window.
        options.setMaxReplicatorInflightMsgs(8);
        options.setMaxByteCountPerRpc(1024 * KIB);
        // Bounds the heap while a follower or a disk is stuck.
        options.setMaxLogsInMemoryBytes(64L * KIB * KIB);
        options.setOpenStatistics(false);
        return options;
    }
}
