package io.tidemark.raft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.core.command.CommandCodec;
import io.tidemark.core.command.CommitOffsets;
import io.tidemark.core.offset.FrozenOffsets;
import io.tidemark.core.offset.OffsetTable;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.tls.PemException;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.raft.admin.LogStallWatch;
import io.tidemark.raft.apply.OffsetStateMachine;
import io.tidemark.raft.cluster.AdmittedNodes;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.cluster.Members;
import io.tidemark.raft.cluster.MembershipWatch;
import io.tidemark.raft.identity.EstablishedIdentity;
import io.tidemark.raft.identity.FoundingFile;
import io.tidemark.raft.identity.FoundingRecord;
import io.tidemark.raft.identity.IdentitySettings;
import io.tidemark.raft.identity.NodeIdentity;
import io.tidemark.raft.node.RaftOptionsFactory;
import io.tidemark.raft.node.Replica;
import io.tidemark.raft.read.PendingRead;
import io.tidemark.raft.read.TakeOverRead;
import io.tidemark.raft.rpc.PeerTls;
import io.tidemark.raft.rpc.RaftRpc;
import io.tidemark.raft.snapshot.NodeSnapshots;
import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.raft.start.StartFault;
import io.tidemark.raft.start.StoreStartException;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.raft.storage.DirectoryLock;
import io.tidemark.raft.storage.DiskSpace;
import io.tidemark.raft.storage.SnapshotTables;
import io.tidemark.raft.thread.ResourceStack;
import io.tidemark.raft.write.FormatGate;
import io.tidemark.raft.write.OffsetCommitBatcher;
import io.tidemark.raft.write.PendingChange;
import io.tidemark.raft.write.PendingCommit;
import io.tidemark.raft.write.WriteOrigin;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The replicated table of offsets: the raft module's one door. Each commit becomes part of a Raft log entry; reads go
 * through ReadIndex.
 */
public final class ReplicatedOffsetStore implements OffsetStore, AutoCloseable {

    /** What a position adds to an entry besides its row key: lengths, counts, queue id and offset as varints. */
    private static final int POSITION_OVERHEAD_BYTES = 32;

    private final StoreSettings settings;
    private final OffsetTable table;
    private final Leadership leadership;
    private final Members members;
    private final EstablishedIdentity identity;
    private final DiskSpace diskSpace;
    private final Replica replica;
    private final NodeSnapshots snapshots;
    private final OffsetStateMachine stateMachine;
    private final ResourceStack closing;
    private final FormatGate formatGate;

    private final TakeOverRead.Store takeOvers = new TakeOverRead.Store() {
        @Override
        public void release(TableChange release, ChangeListener listener, long deadlineNanos) {
            change(release, listener, deadlineNanos);
        }

        @Override
        public void readAgain(PendingRead read) {
            replica.reads().submitAgain(read);
        }
    };

    private ReplicatedOffsetStore(
            StoreSettings settings,
            OffsetTable table,
            Leadership leadership,
            Members members,
            EstablishedIdentity identity,
            DiskSpace diskSpace,
            Replica replica,
            NodeSnapshots snapshots,
            OffsetStateMachine stateMachine,
            ResourceStack closing) {
        this.settings = settings;
        this.table = table;
        this.leadership = leadership;
        this.members = members;
        this.identity = identity;
        this.diskSpace = diskSpace;
        this.replica = replica;
        this.snapshots = snapshots;
        this.stateMachine = stateMachine;
        this.closing = closing;
        this.formatGate = new FormatGate(table);
    }

    /**
     * Finds or founds this node's cluster, loads what the node stored, and takes part. Blocks as long as founding
     * members are missing; an interrupt ends that.
     *
     * @throws StoreStartException the node must not start as it is: damaged, foreign or wiped; the message says what
     *     to do
     * @throws IOException the raft address cannot be bound, or its certificate not be used
     */
    public static ReplicatedOffsetStore open(StoreSettings settings, StoreHost host)
            throws StoreStartException, IOException {
        ResourceStack closing = new ResourceStack();
        try {
            return open(settings, host, closing);
        } catch (Throwable e) {
            closing.close();
            throw e;
        }
    }

    private static ReplicatedOffsetStore open(StoreSettings settings, StoreHost host, ResourceStack closing)
            throws StoreStartException, IOException {
        Troubles troubles = host.troubles();
        DataDirectory directory = new DataDirectory(settings.rootDir(), settings.logPath());
        closing.add(DirectoryLock.acquire(directory));
        Members members = new Members(settings);
        PeerTls tls = peerTls(settings, troubles);
        RaftRpc rpc = closing.add(new RaftRpc(members.self().getEndpoint(), tls));
        SnapshotTables snapshotTables = new SnapshotTables();
        NodeIdentity nodeIdentity =
                closing.add(new NodeIdentity(identitySettings(settings), directory, snapshotTables, rpc, troubles));
        Leadership leadership = new Leadership();
        rpc.admit(new AdmittedNodes(members, leadership, nodeIdentity::membersTold, System::nanoTime));
        rpc.start();
        EstablishedIdentity identity = nodeIdentity.establish();

        OffsetTable table = OffsetTable.empty(identity.initialFormatLevel());
        DiskSpace diskSpace = closing.add(new DiskSpace(directory.log(), settings.logFreeBytesMin()));
        diskSpace.start();
        DeferredFaults faults = new DeferredFaults(host.onFault());
        Replica replica = new Replica(
                settings,
                identity,
                rpc,
                table,
                leadership,
                members,
                diskSpace,
                new StoreHost(troubles, host.observer(), faults, host.afterBurst()));
        StartFault startFault = new StartFault();
        NodeSnapshots snapshots = closing.add(new NodeSnapshots(
                settings,
                identity,
                directory,
                snapshotTables,
                table,
                replica.node(),
                troubles,
                host.observer(),
                startFault,
                damage -> faults.accept(new StoreFault(
                        damage.getMessage() + "; the next start looks through the log and says what to do",
                        true,
                        damage))));
        NodeOptions options = RaftOptionsFactory.nodeOptions(settings, tls);
        members.follow(snapshots.serviceFactory().configurations()::latest);
        options.setServiceFactory(snapshots.serviceFactory());
        options.setLogUri(directory.log().toString());
        options.setRaftMetaUri(directory.meta().toString());
        options.setSnapshotUri(directory.snapshots().toString());
        options.setInitialConf(configuration(identity.initialVoters()));
        OffsetStateMachine stateMachine = new OffsetStateMachine(table, leadership, snapshots, faults);
        options.setFsm(stateMachine);
        closing.add(replica);
        if (!replica.start(options)) {
            throw startFault
                    .reason()
                    .orElseGet(() -> new DamagedStorageException(
                            directory.raft(),
                            "JRaft could not start on it, its log says why",
                            "Restore the files, or run: tidemark member replace " + settings.nodeId() + " --execute"));
        }
        snapshotTables.forget();
        nodeIdentity.answerWith(replica::confirmedMembership, members::addresses);
        closing.add(new MembershipWatch(
                        members,
                        leadership,
                        replica.peers()::ask,
                        () -> nodeIdentity.standing(identity, members.addresses()),
                        troubles))
                .start();
        closing.add(new LogStallWatch(
                        snapshots.serviceFactory()::logWriteUnderWay,
                        replica.administration()::handOverForStall,
                        troubles,
                        directory.log()))
                .start(Duration.ofMillis(settings.electionTimeoutMillis()));
        snapshots.start();
        faults.pass();
        return new ReplicatedOffsetStore(
                settings, table, leadership, members, identity, diskSpace, replica, snapshots, stateMachine, closing);
    }

    /**
     * Tells who founded this node's cluster while the node was stopped, unless that was told before. It counts as told
     * when the listener has returned.
     */
    public void tellFounding(Consumer<FoundingRecord> listener) {
        DataDirectory directory = new DataDirectory(settings.rootDir(), settings.logPath());
        new FoundingFile(directory).tell(listener);
    }

    public static @Nullable PeerTls peerTls(StoreSettings settings, Troubles troubles) throws IOException {
        try {
            return settings.tls().isPresent() ? PeerTls.load(settings.tls().get(), troubles) : null;
        } catch (PemException e) {
            throw new IOException("cannot speak TLS with other nodes: " + e.getMessage(), e);
        }
    }

    public static IdentitySettings identitySettings(StoreSettings settings) {
        SortedMap<String, Endpoint> members = new TreeMap<>();
        for (MemberAddress member : settings.members()) {
            members.put(member.nodeId(), member.endpoint());
        }
        return new IdentitySettings(settings.nodeId(), members, settings.form());
    }

    private static Configuration configuration(List<Endpoint> voters) {
        Configuration configuration = new Configuration();
        voters.forEach(voter -> configuration.addPeer(new PeerId(voter, 0)));
        return configuration;
    }

    @Override
    public void commit(OffsetCommit commit, CommitListener listener) {
        StoreFailure rejection = formatGate.rejection(commit.positions(), Position::key);
        if (rejection != null) {
            listener.failed(rejection);
            return;
        }
        if (leadership.view().isLeader() && diskSpace.logDiskLow()) {
            listener.failed(Replica.noSpace(settings));
            return;
        }
        int encodedBytes = encodedBytes(commit.positions());
        if (encodedBytes > CommandCodec.MAX_COMMAND_BYTES) {
            listener.failed(tooLarge(commit.positions().size(), encodedBytes));
            return;
        }
        OffsetCommitBatcher batcher = replica.batcher();
        batcher.submit(new PendingCommit(
                commit.positions(), encodedBytes, WriteOrigin.ofCommit(listener), batcher.deadlineFromNow()));
    }

    @Override
    public boolean addsBeyond(OffsetCommit commit, long positions) {
        return commit.addsBeyond(table, positions);
    }

    @Override
    public int newPositions(OffsetCommit commit) {
        return table.read(commit::addedTo);
    }

    private static StoreFailure tooLarge(int positions, int encodedBytes) {
        return new StoreFailure(
                FailureKind.TOO_LARGE,
                "positions=" + positions + " need " + encodedBytes + " bytes of log entry, at most "
                        + CommandCodec.MAX_COMMAND_BYTES + "; split the batch");
    }

    private static int encodedBytes(List<Position> positions) {
        if (positions.size() == 1) {
            return positions.get(0).key().row().length() + POSITION_OVERHEAD_BYTES;
        }
        CommitOffsets.Builder entry = new CommitOffsets.Builder();
        for (Position position : positions) {
            PositionKey key = position.key();
            entry.put(key.row(), key.queueId(), position.offset());
        }
        return entry.encodedBytes();
    }

    @Override
    public void change(TableChange change, ChangeListener listener) {
        StoreFailure rejection = formatGate.rejection(change.command());
        if (rejection != null) {
            listener.failed(rejection);
            return;
        }
        change(change, listener, replica.batcher().deadlineFromNow());
    }

    private void change(TableChange change, ChangeListener listener, long deadlineNanos) {
        if (leadership.view().isLeader() && diskSpace.logDiskLow()) {
            listener.failed(Replica.noSpace(settings));
            return;
        }
        PendingChange pending = PendingChange.of(change, listener, deadlineNanos);
        if (pending.encodedBytes() > CommandCodec.MAX_COMMAND_BYTES) {
            listener.failed(tooLarge(change.weight(), pending.encodedBytes()));
            return;
        }
        replica.batcher().submit(pending);
    }

    @Override
    public void query(OffsetQuery query, QueryListener listener) {
        // "Not found" would start a consumer at the end of a queue whose offset it can never commit.
        StoreFailure rejection = formatGate.rejection(query.keys(), Function.identity());
        if (rejection != null) {
            listener.failed(rejection);
            return;
        }
        long deadlineNanos = replica.reads().deadlineFromNow();
        PendingRead read = query.takeOver()
                ? new TakeOverRead(query, listener, deadlineNanos, takeOvers)
                : new PendingRead.OfPositions(query, listener, deadlineNanos);
        read(read, query.consistency());
    }

    @Override
    public void readAll(ReadConsistency consistency, TableListener listener) {
        read(new PendingRead.OfTable(listener, replica.reads().deadlineFromNow()), consistency);
    }

    private void read(PendingRead read, ReadConsistency consistency) {
        switch (consistency) {
            case LINEARIZABLE -> replica.reads().submit(read);
            case STALE -> {
                table.read(view -> {
                    read.read(view);
                    return true;
                });
                read.answer(table);
            }
        }
    }

    @Override
    public void administer(AdminRequest request, AdminListener listener) {
        Leadership.View view = leadership.view();
        if (view.isLeader()) {
            replica.administration().submit(request, listener);
        } else {
            listener.failed(new StoreFailure(
                    FailureKind.UNAVAILABLE,
                    view.isFollower()
                            ? "this node does not lead, " + members.name(view.leaderPeer()) + " does; ask it"
                            : "there is no leader now; try again"));
        }
    }

    @Override
    public void saveSnapshot(SnapshotListener listener) {
        snapshots.save(listener);
    }

    @Override
    public void beginCopy(SnapshotPartListener listener) {
        // What this node has applied by now may lack what another one has acknowledged; after this read it does not.
        readAll(ReadConsistency.LINEARIZABLE, new TableListener() {
            @Override
            public void answered(FrozenOffsets table) {
                snapshots.save(new SnapshotListener() {
                    @Override
                    public void saved(long revision) {
                        if (revision == 0) {
                            listener.failed(new StoreFailure(
                                    FailureKind.REFUSED,
                                    "there is nothing to back up yet: no offset was ever committed"));
                        } else {
                            snapshots.copies().begin(listener);
                        }
                    }

                    @Override
                    public void failed(StoreFailure failure) {
                        listener.failed(failure);
                    }
                });
            }

            @Override
            public void failed(StoreFailure failure) {
                listener.failed(failure);
            }
        });
    }

    @Override
    public void continueCopy(long revision, long from, SnapshotPartListener listener) {
        snapshots.copies().read(revision, from, listener);
    }

    @Override
    public StoreStatus status() {
        Leadership.View view = leadership.view();
        String leader = "";
        String leaderClient = "";
        if (view.isLeader()) {
            leader = settings.nodeId();
            leaderClient = settings.clientAddress();
        } else if (view.isFollower()) {
            leader = members.name(view.leaderPeer());
            leaderClient = replica.leaderClientAddress();
        }
        return new StoreStatus(
                settings.nodeId(),
                identity.clusterId(),
                replica.role(),
                leader,
                leaderClient,
                view.term(),
                table.summary(),
                members.list(this::clientAddress),
                replica.troubles());
    }

    @Override
    public StoreFigures figures() {
        OffsetCommitBatcher batcher = replica.batcher();
        return new StoreFigures(
                replica.appliedIndex(),
                stateMachine.changedPositions(),
                replica.tableCapacity().filled(),
                batcher.queuedPositions(),
                batcher.queuedBytes(),
                batcher.entriesUnderWay(),
                replica.reads().queuedPositions(),
                diskSpace.logBytes(),
                diskSpace.freeBytes(),
                snapshots.figures(),
                replica.peers().others());
    }

    private String clientAddress(PeerId member) {
        return member.equals(members.self()) ? settings.clientAddress() : replica.clientAddress(member);
    }

    /** Whether Raft can ask this member without connecting to it first. */
    boolean isConnected(Endpoint member) {
        return replica.isConnected(member);
    }

    /**
     * Hands leadership over, writes a last snapshot, answers what waits and stops. The snapshot may take its time; this
     * node serves on meanwhile, and may have come to lead again.
     */
    @Override
    public void close() {
        boolean handedOver = replica.handOver();
        snapshots.saveLast();
        if (handedOver) {
            replica.handOver();
        }
        replica.drain();
        closing.close();
    }
}
