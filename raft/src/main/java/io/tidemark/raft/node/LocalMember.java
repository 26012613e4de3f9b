package io.tidemark.raft.node;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.RaftServiceFactory;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import io.tidemark.raft.StoreStatus;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.cluster.Members;
import io.tidemark.raft.identity.Membership;
import io.tidemark.raft.read.ReadIndexListener;
import io.tidemark.raft.rpc.PeerNodeOptions;
import io.tidemark.raft.storage.TidemarkServiceFactory;
import io.tidemark.raft.thread.Threads;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's member of the Raft group: the JRaft node, with its start and shutdown. Thread-safe once started. */
public final class LocalMember implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LocalMember.class);

    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(1);

    /** More than the followers that can be behind at once while a majority is not. */
    private static final int LOG_READ_THREADS = 4;

    private static final int LOG_READ_WAIT_SECONDS = 2;

    private final String groupId;
    private final Node node;
    private final Members members;
    private final Leadership leadership;

    private final ThreadPoolExecutor logReads = Threads.pool("tidemark-log-reads", LOG_READ_THREADS);

    /** Whether JRaft started. Joining a node that failed to start can block forever. */
    private boolean started;

    /** Creates the JRaft node. Nothing runs before {@link #start}. */
    public LocalMember(String groupId, Members members, Leadership leadership) {
        this.groupId = groupId;
        this.members = members;
        this.leadership = leadership;
        logReads.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        this.node = RaftServiceFactory.createRaftNode(groupId, members.self());
    }

    /**
     * Loads the stored state and joins the group.
     *
     * @param options complete options, including the state machine and the storage
     * @return whether JRaft started; if not, the storage has recorded the reason
     */
    public boolean start(NodeOptions options) {
        registerClosurePool();
        NodeManager.getInstance().addAddress(members.self().getEndpoint());
        // A sole voter elects itself inside init, which throws if a pause lets the vote timer make it step down
        // meanwhile.
        boolean stepsDown = options.getRaftOptions().isStepDownWhenVoteTimedout();
        options.getRaftOptions().setStepDownWhenVoteTimedout(false);
        try {
            started = node.init(options);
            if (started && options.getServiceFactory() instanceof TidemarkServiceFactory storage) {
                FollowerLog.install(node, storage::termIfOnlyOnDisk, logReads);
            }
            if (options instanceof PeerNodeOptions peer) {
                peer.adaptTimeouts();
            }
        } catch (RuntimeException e) {
            // JRaft 1.4.1 formats the message for a gap in the log incorrectly, and throws instead of returning false.
            LOG.error("JRaft failed to start", e);
        }
        options.getRaftOptions().setStepDownWhenVoteTimedout(stepsDown);
        return started;
    }

    /**
     * Registers a pool that never rejects a task. JRaft's default pool rejects under load, and a rejected wake-up stops
     * replication to a peer permanently (sofa-jraft #1271). JRaft keeps the pool for the life of the process, and every
     * member of the group in this process shares it.
     */
    private void registerClosurePool() {
        try {
            ThreadPoolsFactory.registerThreadPool(groupId, Threads.pool("tidemark-jraft-closures", 4));
        } catch (IllegalArgumentException e) {
            LOG.debug("the group's pool is already registered", e);
        }
    }

    public Node node() {
        return node;
    }

    /** Returns the last applied log index, of any entry type; 0 after JRaft has failed. */
    public long appliedIndex() {
        try {
            return AppliedIndex.of(node);
        } catch (IllegalStateException e) {
            LOG.debug("JRaft has failed", e);
            return 0;
        }
    }

    public StoreStatus.Role role() {
        Leadership.View view = leadership.view();
        return view.isFollower() && members.isLearner() ? StoreStatus.Role.LEARNER : view.role();
    }

    /** Returns the committed configuration if a majority confirms that this node leads. Blocks for at most a second. */
    public Optional<Membership> confirmedMembership() {
        if (!leadership.view().isLeader()) {
            return Optional.empty();
        }
        CompletableFuture<Status> confirmed = new CompletableFuture<>();
        node.readIndex(new byte[0], new ReadIndexListener(confirmed::complete));
        try {
            boolean leads = confirmed
                            .get(CONFIRM_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                            .isOk()
                    && leadership.view().isLeader();
            return leads
                    ? members.committed(node.getLastCommittedIndex())
                            .map(committed ->
                                    new Membership(endpoints(committed.getPeers()), endpoints(committed.getLearners())))
                    : Optional.empty();
        } catch (TimeoutException | ExecutionException e) {
            LOG.debug("leadership was not confirmed", e);
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static List<Endpoint> endpoints(Collection<PeerId> peers) {
        return peers.stream().map(PeerId::getEndpoint).toList();
    }

    @Override
    public void close() {
        logReads.shutdown();
        try {
            // JRaft would report a read of the closed log as corruption.
            if (!logReads.awaitTermination(LOG_READ_WAIT_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("a read of the log has not ended within {} s", LOG_READ_WAIT_SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        node.shutdown();
        if (started) {
            try {
                // JRaft closes RocksDB last. Exiting before that can crash the process in native code.
                node.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        NodeManager.getInstance().removeAddress(members.self().getEndpoint());
    }
}
