package io.tidemark.raft;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.identity.BootstrapFile;
import io.tidemark.raft.identity.BootstrapRecord;
import io.tidemark.raft.identity.NodeStorage;
import io.tidemark.raft.read.PendingRead;
import io.tidemark.raft.read.ReadIndexGate;
import io.tidemark.raft.read.SmallRead;
import io.tidemark.raft.read.TakeOverRead;
import io.tidemark.raft.read.Watches;
import io.tidemark.raft.snapshot.NodeSnapshots;
import io.tidemark.raft.start.StoreStartException;
import io.tidemark.raft.thread.ResourceStack;
import io.tidemark.raft.write.BrokerPace;
import io.tidemark.raft.write.OffsetCommitBatcher;
import io.tidemark.raft.write.PendingChange;
import io.tidemark.raft.write.PendingCommit;
import io.tidemark.raft.write.PendingWrite;
import io.tidemark.raft.write.WriteOrigin;
import io.tidemark.table.BrokerChanges;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.Claim;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.OffsetView;
import io.tidemark.table.command.BrokerCommand;
import io.tidemark.table.command.CommandCodec;
import io.tidemark.table.command.CommitOffsets;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicated offset table, and the entry point of the raft module. Each commit becomes part of a Raft log entry.
 * Linearizable reads use ReadIndex.
 */
public final class ReplicatedOffsetStore implements OffsetStore, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedOffsetStore.class);

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);

    /** Bytes that a position adds to an entry besides its row key: varints for lengths, counts, queue id and offset. */
    private static final int POSITION_OVERHEAD_BYTES = 32;

    private final StoreAssembly parts;
    private final OffsetTable table;
    private final OffsetCommitBatcher batcher;
    private final ReadIndexGate reads;
    private final NodeSnapshots snapshots;
    private final BrokerPace pace;

    private final TakeOverRead.Store takeOvers = new TakeOverRead.Store() {
        @Override
        public void release(TableChange release, ChangeListener listener, long deadlineNanos) {
            change(release, listener, deadlineNanos);
        }

        @Override
        public void readAgain(PendingRead read) {
            reads.submitAgain(read);
        }
    };

    private ReplicatedOffsetStore(StoreAssembly parts) {
        this.parts = parts;
        this.table = parts.table;
        this.batcher = parts.batcher;
        this.reads = parts.reads;
        this.snapshots = parts.snapshots;
        this.pace = new BrokerPace(
                () -> BrokerPace.activeBrokers(table), batcher::waitingNanos, batcher::spaceRounds, System::nanoTime);
    }

    /**
     * Joins or bootstraps this node's cluster, loads the stored state and starts Raft. Blocks while initial members are
     * missing; an interrupt cancels the wait.
     *
     * @param storage the directory of these settings, whose inspection may have started; the store closes it
     * @param subscribe called once, before the first entry is applied
     * @throws StoreStartException if the node must not start, for example because its data is corrupt, wiped or from
     *     another cluster; the message says what to do
     * @throws IOException if the Raft address cannot be bound, or the certificate cannot be used
     */
    public static ReplicatedOffsetStore open(
            StoreSettings settings,
            StoreHost host,
            NodeStorage storage,
            Function<EntrySubscriber.Source, EntrySubscriber> subscribe)
            throws StoreStartException, IOException {
        ResourceStack resources = new ResourceStack();
        try {
            StoreAssembly parts = new StoreAssembly(settings, host, storage, subscribe, resources);
            parts.start();
            return new ReplicatedOffsetStore(parts);
        } catch (Throwable e) {
            resources.close();
            throw e;
        }
    }

    /** Returns the subscriber that was created while the store {@linkplain #open opened}. */
    public <S extends EntrySubscriber> S subscriber(Class<S> kind) {
        return kind.cast(parts.subscriber);
    }

    /**
     * Reports a restore or recovery that ran while this node was stopped, unless it was already reported. The record
     * counts as reported once the listener returns.
     */
    public void reportBootstrap(Consumer<BootstrapRecord> listener) {
        new BootstrapFile(parts.directory).tell(listener);
    }

    @Override
    public void commit(OffsetCommit commit, CommitListener listener) {

        if (parts.leadership.view().isLeader() && parts.diskSpace.logDiskLow()) {
            listener.failed(parts.logDiskFull);
            return;
        }
        int encodedBytes = encodedBytes(commit.positions());
        if (encodedBytes > CommandCodec.MAX_COMMAND_BYTES) {
            listener.failed(tooLarge(commit.positions().size(), encodedBytes));
            return;
        }
        batcher.submit(new PendingCommit(
                commit.positions(), encodedBytes, WriteOrigin.ofCommit(listener), batcher.deadlineFromNow()));
    }

    @Override
    public boolean addsBeyond(OffsetCommit commit, long positions) {
        boolean beyond = commit.addsBeyond(table, positions);
        if (beyond) {
            // The caller rejects the commit. The limit may be the caller's own, which no other leader would lift.
            parts.tableCapacity.requested(Math.max(0, positions - table.positions()) + 1);
        }
        return beyond;
    }

    @Override
    public int newPositions(OffsetCommit commit) {
        return table.read(commit::addedTo);
    }

    @Override
    public BitSet newPositions(BrokerRows rows) {
        BitSet created = table.read(view -> view.newPositions(rows));
        parts.tableCapacity.requested(created.cardinality()); // the caller leaves out those that do not fit
        return created;
    }

    @Override
    public FreeCapacity freeCapacity() {
        return parts.tableCapacity.free();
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

        change(change, listener, batcher.deadlineFromNow());
    }

    private void change(TableChange change, ChangeListener listener, long deadlineNanos) {
        if (parts.leadership.view().isLeader() && parts.diskSpace.logDiskLow()) {
            listener.failed(parts.logDiskFull);
            return;
        }
        PendingWrite pending = change.command() instanceof CommitOffsets set
                ? PendingCommit.of(set, CommandCodec.encodedBytes(set), WriteOrigin.ofChange(listener), deadlineNanos)
                : PendingChange.of(change, listener, deadlineNanos);
        if (pending.encodedBytes() > CommandCodec.MAX_COMMAND_BYTES) {
            int positions = change.command() instanceof BrokerCommand broker
                    ? broker.rows().positions()
                    : change.weight();
            listener.failed(tooLarge(positions, pending.encodedBytes()));
            return;
        }
        batcher.submit(pending);
    }

    @Override
    public @Nullable StoreFailure overload() {
        return batcher.overload();
    }

    @Override
    public Duration writeDelay() {
        return Duration.ofNanos(batcher.waitingNanos());
    }

    @Override
    public Duration brokerPause() {
        return pace.pause();
    }

    @Override
    public boolean isLeader() {
        return parts.leadership.view().isLeader();
    }

    @Override
    public void query(OffsetQuery query, QueryListener listener) {

        long deadlineNanos = reads.deadlineFromNow();
        PendingRead read = query.takeOver()
                ? new TakeOverRead(query, listener, deadlineNanos, takeOvers)
                : new PendingRead.OfPositions(query, listener, deadlineNanos);
        read(read, query.consistency());
    }

    @Override
    public void readAll(ReadConsistency consistency, TableListener listener) {
        read(new PendingRead.OfTable(listener, reads.deadlineFromNow()), consistency);
    }

    @Override
    public void readClaim(String broker, ReadListener<Optional<Claim>> listener) {
        reads.submit(new SmallRead<>(
                view -> Optional.ofNullable(view.claimOrRemainder(broker)), listener, reads.deadlineFromNow()));
    }

    @Override
    public void readRow(String row, ReadListener<BrokerRows> listener) {
        reads.submit(new SmallRead<>(view -> view.row(row), listener, reads.deadlineFromNow()));
    }

    @Override
    public Watch watch(String broker, long since, Duration wait, ReadListener<BrokerChanges> listener) {
        Watches.Pending<?> watch = parts.watches.ofBroker(RowKey.requireBroker(broker), since, wait, listener);
        reads.submit(watch.firstRead(reads.deadlineFromNow()));
        return watch;
    }

    @Override
    public Watch follow(String broker, long since, Duration wait, ReadListener<BrokerUpdate> listener) {
        Watches.Pending<?> watch =
                parts.feedWatches.ofFeed(parts.brokerFeeds, RowKey.requireBroker(broker), since, wait, listener);
        reads.submit(watch.firstRead(reads.deadlineFromNow()));
        return watch;
    }

    @Override
    public Watch watchGroup(String group, long since, Duration wait, ReadListener<GroupChanges> listener) {
        Watches.Pending<?> watch =
                parts.groupWatches.ofGroup(parts.feeds, RowKey.requireGroup(group), since, wait, listener);
        reads.submit(watch.firstRead(reads.deadlineFromNow()));
        return watch;
    }

    @Override
    public <T> void read(Function<OffsetView, T> reader, ReadListener<T> listener) {
        reads.submit(new SmallRead<>(reader, listener, reads.deadlineFromNow()));
    }

    @Override
    public long nowMillis() {
        return parts.peers.clock().nowMillis();
    }

    @Override
    public long operatedMillis(String broker) {
        return parts.effects.operatedMillis(broker);
    }

    @Override
    public List<Claim> claims() {
        return table.claims();
    }

    @Override
    public Optional<Claim> claim(String broker) {
        return Optional.ofNullable(table.claim(broker));
    }

    @Override
    public boolean isForgotten(String broker) {
        return table.isForgotten(broker);
    }

    private void read(PendingRead read, ReadConsistency consistency) {
        switch (consistency) {
            case LINEARIZABLE -> reads.submit(read);
            case STALE -> {
                table.read(view -> {
                    read.read(view);
                    return true;
                });
                read.respond(table);
            }
        }
    }

    @Override
    public void administer(AdminRequest request, AdminListener listener) {
        Leadership.View view = parts.leadership.view();
        if (request instanceof AdminRequest.FormCluster) {
            BootstrapGate.reportExisting(parts.identity.clusterId(), listener);
        } else if (view.isLeader()) {
            parts.administration.submit(request, listener);
        } else {
            listener.failed(new StoreFailure(
                    FailureKind.UNAVAILABLE,
                    view.isFollower()
                            ? "this node is not the leader, " + parts.members.name(view.leaderPeer())
                                    + " is; send the request there"
                            : "there is no leader now; try again"));
        }
    }

    @Override
    public void saveSnapshot(SnapshotListener listener) {
        snapshots.save(listener);
    }

    @Override
    public void beginCopy(SnapshotPartListener listener) {
        // The linearizable read makes this node catch up with every write that any node has acknowledged.
        readAll(ReadConsistency.LINEARIZABLE, new TableListener() {
            @Override
            public void completed(FrozenOffsets table) {

                snapshots.saveForCopy(new SnapshotListener() {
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
        return parts.state.status(parts.identity.clusterId(), table.summary());
    }

    @Override
    public StoreFigures figures() {
        return new StoreFigures(
                parts.localMember.appliedIndex(),
                parts.stateMachine.changedPositions(),
                parts.tableCapacity.filled(),
                batcher.queuedPositions(),
                batcher.queuedBytes(),
                batcher.entriesInFlight(),
                reads.queuedPositions(),
                parts.diskSpace.logBytes(),
                parts.diskSpace.freeBytes(),
                snapshots.figures(),
                parts.peers.others(),
                parts.stalledFollowers.count());
    }

    /** Returns this node's channels to the other members. */
    public PeerMessages peers() {
        return parts.channels;
    }

    /** Whether JRaft has an open connection to this member. */
    boolean isConnected(Endpoint member) {
        return parts.others.isConnected(member);
    }

    /**
     * Transfers leadership, saves a final snapshot, completes pending requests and stops. The node keeps serving during
     * the snapshot and may be elected again, so it checks leadership a second time.
     */
    @Override
    public void close() {
        boolean handedOver = handOver();
        snapshots.saveLast();
        if (handedOver) {
            handOver();
        }
        drain();
        parts.resources.close();
    }

    /** Transfers leadership if this node has it. Returns whether the node is a follower afterwards. */
    private boolean handOver() {
        boolean handedOver = parts.administration.handOver();
        if (!handedOver) {
            LOG.warn("leadership transfer failed; the other nodes will elect a leader");
        }
        return handedOver;
    }

    /** Rejects further commits and waits for the results of those in flight. */
    private void drain() {
        try {
            if (!batcher.drain(DRAIN_TIMEOUT)) {
                LOG.warn("some commits got no response within {} ms", DRAIN_TIMEOUT.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
