package io.tidemark.raft.node;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.RaftServiceFactory;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.ConnectionFailureException;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.OffsetTable;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.StoreFault;
import io.tidemark.raft.StoreHost;
import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.StoreStatus;
import io.tidemark.raft.admin.ElectionTimerWatch;
import io.tidemark.raft.admin.NodeAdministration;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.cluster.Members;
import io.tidemark.raft.cluster.OtherMembers;
import io.tidemark.raft.cluster.PeerConnections;
import io.tidemark.raft.cluster.PeerDirectory;
import io.tidemark.raft.forward.CommitForwarder;
import io.tidemark.raft.forward.ForwardedCommitReceiver;
import io.tidemark.raft.identity.EstablishedIdentity;
import io.tidemark.raft.identity.Membership;
import io.tidemark.raft.read.ReadIndexGate;
import io.tidemark.raft.read.ReadIndexListener;
import io.tidemark.raft.rpc.ForwardReply;
import io.tidemark.raft.rpc.ForwardRequest;
import io.tidemark.raft.rpc.PeerStateReply;
import io.tidemark.raft.rpc.PeerStateRequest;
import io.tidemark.raft.rpc.RaftRpc;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.storage.DiskSpace;
import io.tidemark.raft.write.CommitBatchBuilder;
import io.tidemark.raft.write.OffsetCommitBatcher;
import io.tidemark.raft.write.OffsetCommitBatcher.BatchLimits;
import io.tidemark.raft.write.OwnLogRoute;
import io.tidemark.raft.write.TableCapacity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member of one Raft group, running: the JRaft node with what feeds it and what listens to it. Everything of a
 * group hangs here and nothing is static, so that a process may hold several.
 */
public final class Replica implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration CONNECT_INTERVAL = Duration.ofSeconds(1);

    private final String groupId;
    private final Node node;
    private final Members members;
    private final Leadership leadership;
    private final OffsetCommitBatcher batcher;
    private final ReadIndexGate reads;
    private final NodeAdministration administration;
    private final ElectionTimerWatch electionTimer;
    private final PeerDirectory peers;
    private final OtherMembers others;
    private final PeerConnections connections;
    private final Troubles troubles;
    private final DiskSpace diskSpace;
    private final TableCapacity tableCapacity;
    private final StoreFailure noSpace;
    private final ExecutorService failedProposals;
    private final ExecutorService forwardedCommits;
    private final ExecutorService enquiries;
    private final ExecutorService peerStates;

    /** Whether JRaft came up; one that did not can't be waited for, its threads may never have been. */
    private boolean started;

    /**
     * Puts a member together; nothing runs before {@link #start}.
     *
     * @param identity this node's, with the cluster's id
     * @param diskSpace tells when the log's disk is nearly full
     * @param host whose troubles the other members are told, too
     */
    public Replica(
            StoreSettings settings,
            EstablishedIdentity identity,
            RaftRpc rpc,
            OffsetTable table,
            Leadership leadership,
            Members members,
            DiskSpace diskSpace,
            StoreHost host) {
        this.groupId = "tidemark-" + identity.clusterId();
        this.members = members;
        this.leadership = leadership;
        this.troubles = host.troubles();
        this.diskSpace = diskSpace;
        this.tableCapacity = new TableCapacity(table, settings.positionsMax(), TableCapacity.heapBytesMax());
        this.noSpace = noSpace(settings);
        this.node = RaftServiceFactory.createRaftNode(groupId, members.self());
        this.failedProposals = RaftRpc.pool("tidemark-failed-proposals", 1);
        this.forwardedCommits = RaftRpc.pool("tidemark-forwarded-commits", 1);
        this.enquiries = RaftRpc.pool("tidemark-peers", 1);
        this.peerStates = RaftRpc.pool("tidemark-peer-state", 1);
        this.peers = new PeerDirectory(groupId, rpc, members, this::appliedIndex, enquiries);

        Consumer<Throwable> onThreadFault = fault ->
                host.onFault().accept(new StoreFault("a thread of the store has failed: " + fault, true, fault));
        Duration park = Duration.ofMillis(settings.requestParkMillis());
        this.batcher = new OffsetCommitBatcher(
                new BatchLimits(
                        settings.proposalWindowEntries(),
                        settings.queuedCommitsMax(),
                        settings.queuedBytesMax(),
                        park,
                        // One that is silent for so long is not believed to be alive, and is replaced for it.
                        Duration.ofMillis(settings.electionTimeoutMillis())),
                new CommitBatchBuilder(
                        settings.batchCommitsMax(),
                        tableCapacity,
                        table,
                        System::currentTimeMillis,
                        diskSpace::logDiskLow,
                        noSpace),
                new OwnLogRoute(node, failedProposals),
                new CommitForwarder(
                        groupId,
                        settings.nodeId(),
                        (to, request) -> rpc.connected(to)
                                ? rpc.call(to, request, ForwardReply.class, park)
                                : CompletableFuture.failedFuture(new ConnectionFailureException("connecting to " + to)),
                        leadership::view,
                        System.currentTimeMillis()),
                leadership,
                System::nanoTime,
                host.observer(),
                host.afterBurst(),
                onThreadFault);
        this.reads = new ReadIndexGate(
                ReadIndexGate.Asker.of(node),
                table,
                leadership,
                park,
                settings.queuedCommitsMax(),
                System::nanoTime,
                host.observer(),
                onThreadFault);
        this.administration = NodeAdministration.of(
                node,
                members,
                leadership,
                batcher,
                peers::ask,
                () -> table.summary().formatLevel(),
                Duration.ofMillis(settings.electionTimeoutMillis() + settings.electionJitterMillis()));
        this.electionTimer = new ElectionTimerWatch(members, leadership);
        this.others = new OtherMembers(node, rpc, members, peers);
        this.connections = new PeerConnections(others, CONNECT_INTERVAL);
        leadership.watch(view -> {
            if (view.hasLeader()) {
                host.observer().leaderFound();
            }
            if (view.isFollower()) {
                peers.forget(view.leaderPeer());
                peers.learn(view);
            }
        });

        ForwardedCommitReceiver receiver = new ForwardedCommitReceiver(groupId, leadership::view, batcher);
        rpc.serve(ForwardRequest.class, ForwardReply.class, forwardedCommits, receiver::receive);
        rpc.serve(
                PeerStateRequest.class,
                PeerStateReply.class,
                peerStates, // never the thread that asks others, and waits: two nodes would wait for each other
                (request, reply) -> reply.accept(new PeerStateReply(
                        groupId,
                        settings.nodeId(),
                        Members.address(members.self()),
                        settings.clientAddress(),
                        AppliedIndex.of(node),
                        electionTimer.lacksTimer(),
                        role().name(),
                        leadership.view().term(),
                        String.join("\n", troubles()),
                        FormatLevel.NEWEST)));
    }

    /** What a commit is told while the log's disk is nearly full. */
    public static StoreFailure noSpace(StoreSettings settings) {
        return new StoreFailure(
                FailureKind.NO_SPACE,
                "the log's disk has less than logFreeBytesMin=" + settings.logFreeBytesMin() + " bytes free at "
                        + settings.logPath() + ", nothing was proposed; free some space");
    }

    /**
     * Loads what is stored and takes part.
     *
     * @param options complete, with state machine and storage
     * @return whether JRaft could start; if not, the storage knows why
     */
    public boolean start(NodeOptions options) {
        registerClosurePool();
        NodeManager.getInstance().addAddress(members.self().getEndpoint());
        try {
            started = node.init(options);
        } catch (RuntimeException e) {
            // JRaft 1.4.1 formats the message of a gap in the log wrongly and throws instead of returning false.
            LOG.error("JRaft could not start", e);
            started = false;
        }
        if (started) {
            electionTimer.nodeStarted();
            batcher.start();
            reads.start();
            connections.start();
        }
        return started;
    }

    /** Whether JRaft's client has a connection to this member. */
    public boolean isConnected(Endpoint peer) {
        return others.isConnected(peer);
    }

    /**
     * JRaft's default pool rejects under load, and a rejected wake-up ends replication to a peer for good (sofa-jraft
     * #1271). This one never rejects. JRaft keeps it as long as the process lives, and a second member of the group, or
     * the same one opened again, shares it.
     */
    private void registerClosurePool() {
        try {
            ThreadPoolsFactory.registerThreadPool(groupId, RaftRpc.pool("tidemark-jraft-closures", 4));
        } catch (IllegalArgumentException e) {
            LOG.debug("The group's pool is registered already", e);
        }
    }

    public Node node() {
        return node;
    }

    /** The last log index that is applied, of any kind of entry; 0 once JRaft has failed. */
    public long appliedIndex() {
        try {
            return AppliedIndex.of(node);
        } catch (IllegalStateException e) {
            LOG.debug("JRaft has failed", e);
            return 0;
        }
    }

    /** What this node does in its cluster. */
    public StoreStatus.Role role() {
        Leadership.View view = leadership.view();
        return view.isFollower() && members.isLearner() ? StoreStatus.Role.LEARNER : view.role();
    }

    /** What of this node needs a person's eye, a line each. */
    public List<String> troubles() {
        List<String> lines = new ArrayList<>(troubles.lines());
        if (diskSpace.logDiskLow()) {
            lines.add(noSpace.remark());
        }
        return List.copyOf(lines);
    }

    public OffsetCommitBatcher batcher() {
        return batcher;
    }

    public ReadIndexGate reads() {
        return reads;
    }

    public NodeAdministration administration() {
        return administration;
    }

    public TableCapacity tableCapacity() {
        return tableCapacity;
    }

    public PeerDirectory peers() {
        return peers;
    }

    /** Where clients reach the leader that this node follows, or "". */
    public String leaderClientAddress() {
        Leadership.View view = leadership.view();
        if (!view.isFollower()) {
            return "";
        }
        return clientAddress(view.leaderPeer());
    }

    /** Where clients reach another member, or "" as long as it has not told. */
    public String clientAddress(PeerId member) {
        peers.learn(member);
        return peers.clientAddress(member);
    }

    /** The committed configuration, if this node leads and a majority has just confirmed it; blocks a second at most. */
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
            LOG.debug("Leadership was not confirmed", e);
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static List<Endpoint> endpoints(Collection<PeerId> peers) {
        return peers.stream().map(PeerId::getEndpoint).toList();
    }

    /** Hands leadership over if this node has it; whether it leads no longer. */
    public boolean handOver() {
        boolean handedOver = administration.handOver();
        if (!handedOver) {
            LOG.warn("No other node took over; the others will elect one");
        }
        return handedOver;
    }

    /** Refuses further commits, and answers those that wait. */
    public void drain() {
        try {
            if (!batcher.drain(DRAIN_TIMEOUT)) {
                LOG.warn("Some commits were not answered within {} ms", DRAIN_TIMEOUT.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void joinNode() {
        try {
            // RocksDB is closed at the end of this; leaving earlier can crash the process in native code.
            node.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops for good. Whoever still waits is refused, or told that the outcome is unknown. */
    @Override
    public void close() {
        administration.close();
        reads.close();
        batcher.close();
        connections.close(); // JRaft's client throws once the node is shut down
        node.shutdown();
        if (started) {
            joinNode();
        }
        NodeManager.getInstance().removeAddress(members.self().getEndpoint());
        failedProposals.shutdown();
        forwardedCommits.shutdown();
        enquiries.shutdown();
        peerStates.shutdown();
    }
}
