package io.tidemark.raft;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.core.command.CommandCodec;
import io.tidemark.core.command.CommitOffsets;
import io.tidemark.core.offset.FrozenOffsets;
import io.tidemark.core.offset.OffsetTable;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.identity.FoundingFile;
import io.tidemark.raft.identity.FoundingRecord;
import io.tidemark.raft.read.PendingRead;
import io.tidemark.raft.read.ReadIndexGate;
import io.tidemark.raft.read.TakeOverRead;
import io.tidemark.raft.snapshot.NodeSnapshots;
import io.tidemark.raft.start.StoreStartException;
import io.tidemark.raft.thread.ResourceStack;
import io.tidemark.raft.write.FormatGate;
import io.tidemark.raft.write.OffsetCommitBatcher;
import io.tidemark.raft.write.PendingChange;
import io.tidemark.raft.write.PendingCommit;
import io.tidemark.raft.write.WriteOrigin;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicated table of offsets: the raft module's one door. Each commit becomes part of a Raft log entry; reads go
 * through ReadIndex.
 */
public final class ReplicatedOffsetStore implements OffsetStore, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedOffsetStore.class);

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);

    /** What a position adds to an entry besides its row key: lengths, counts, queue id and offset as varints. */
    private static final int POSITION_OVERHEAD_BYTES = 32;

    private final StoreAssembly parts;
    private final OffsetTable table;
    private final OffsetCommitBatcher batcher;
    private final ReadIndexGate reads;
    private final NodeSnapshots snapshots;
    private final FormatGate formatGate;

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
        ResourceStack resources = new ResourceStack();
        try {
            StoreAssembly parts = new StoreAssembly(settings, host, resources);
            parts.start();
            return new ReplicatedOffsetStore(parts);
        } catch (Throwable e) {
            resources.close();
            throw e;
        }
    }

    /**
     * Tells who founded this node's cluster while the node was stopped, unless that was told before. It counts as told
     * when the listener has returned.
     */
    public void tellFounding(Consumer<FoundingRecord> listener) {
        new FoundingFile(parts.directory).tell(listener);
    }

    @Override
    public void commit(OffsetCommit commit, CommitListener listener) {
        StoreFailure rejection = formatGate.rejection(commit.positions(), Position::key);
        if (rejection != null) {
            listener.failed(rejection);
            return;
        }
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
        change(change, listener, batcher.deadlineFromNow());
    }

    private void change(TableChange change, ChangeListener listener, long deadlineNanos) {
        if (parts.leadership.view().isLeader() && parts.diskSpace.logDiskLow()) {
            listener.failed(parts.logDiskFull);
            return;
        }
        PendingChange pending = PendingChange.of(change, listener, deadlineNanos);
        if (pending.encodedBytes() > CommandCodec.MAX_COMMAND_BYTES) {
            listener.failed(tooLarge(change.weight(), pending.encodedBytes()));
            return;
        }
        batcher.submit(pending);
    }

    @Override
    public void query(OffsetQuery query, QueryListener listener) {
        // "Not found" would start a consumer at the end of a queue whose offset it can never commit.
        StoreFailure rejection = formatGate.rejection(query.keys(), Function.identity());
        if (rejection != null) {
            listener.failed(rejection);
            return;
        }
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

    private void read(PendingRead read, ReadConsistency consistency) {
        switch (consistency) {
            case LINEARIZABLE -> reads.submit(read);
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
        Leadership.View view = parts.leadership.view();
        if (view.isLeader()) {
            parts.administration.submit(request, listener);
        } else {
            listener.failed(new StoreFailure(
                    FailureKind.UNAVAILABLE,
                    view.isFollower()
                            ? "this node does not lead, " + parts.members.name(view.leaderPeer()) + " does; ask it"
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
        return parts.state.status(parts.identity.clusterId(), table.summary());
    }

    @Override
    public StoreFigures figures() {
        return new StoreFigures(
                parts.replica.appliedIndex(),
                parts.stateMachine.changedPositions(),
                parts.tableCapacity.filled(),
                batcher.queuedPositions(),
                batcher.queuedBytes(),
                batcher.entriesUnderWay(),
                reads.queuedPositions(),
                parts.diskSpace.logBytes(),
                parts.diskSpace.freeBytes(),
                snapshots.figures(),
                parts.peers.others());
    }

    /** Whether Raft can ask this member without connecting to it first. */
    boolean isConnected(Endpoint member) {
        return parts.others.isConnected(member);
    }

    /**
     * Hands leadership over, writes a last snapshot, answers what waits and stops. The snapshot may take its time; this
     * node serves on meanwhile, and may have come to lead again.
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
