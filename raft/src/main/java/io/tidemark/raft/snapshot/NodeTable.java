package io.tidemark.raft.snapshot;

import com.alipay.sofa.jraft.Node;
import io.tidemark.raft.storage.ConfigurationHistory;
import io.tidemark.raft.storage.CurrentTable;
import io.tidemark.raft.storage.TidemarkServiceFactory;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.TableSummary;
import io.tidemark.table.snapshot.OffsetSnapshotWriter;
import io.tidemark.table.snapshot.SnapshotOrigin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The table of a Raft node, as its snapshots see it. Thread-safe. */
final class NodeTable implements CurrentTable {

    private static final Logger LOG = LoggerFactory.getLogger(NodeTable.class);

    /** Reading an entry from the log takes about as long as changing this many positions. */
    private static final long POSITIONS_PER_ENTRY = 20;

    /** Replaying the change of a position takes about as long as loading this many from a snapshot. */
    private static final long LOADED_PER_REPLAYED = 8;

    private final OffsetTable table;
    private final Node node;
    private final SnapshotOrigin origin;
    private final TidemarkServiceFactory storage;
    private final BiConsumer<TableSummary, Runnable> saveHistory;

    /** The end of the log when the node started, or the highest value until then. */
    private volatile long logEndAtStart = Long.MAX_VALUE;

    private volatile boolean replayed;

    /** The index of the snapshot that the start has loaded, or 0. */
    private volatile long startIndex;

    /** The value of {@link #work} at the newest snapshot. */
    private volatile long savedWork;

    NodeTable(
            OffsetTable table,
            Node node,
            SnapshotOrigin origin,
            TidemarkServiceFactory storage,
            BiConsumer<TableSummary, Runnable> saveHistory) {
        this.storage = storage;
        this.saveHistory = saveHistory;
        this.table = table;
        this.node = node;
        this.origin = origin;
    }

    /** Call once the Raft node has started. */
    void started() {
        try {
            logEndAtStart = node.getLastLogIndex();
        } catch (IllegalStateException e) {
            LOG.debug("JRaft has failed, and reports that itself", e);
        }
    }

    /** Call when a snapshot has been loaded. */
    void loaded(long index) {
        snapshotted();
        if (logEndAtStart == Long.MAX_VALUE) {
            startIndex = index;
        }
    }

    /** Returns the number of entries that the log had after its snapshot when the node started. */
    long replayedEntries() {
        return Math.max(0, logEndAtStart - startIndex);
    }

    /** Call on the state machine's thread when a snapshot is begun. */
    void snapshotted() {
        savedWork = work();
    }

    /** Returns 0 after JRaft has failed. Never exceeds JRaft's applied index: with nothing new, JRaft empties the log. */
    @Override
    public long index() {
        try {
            return Math.min(table.summary().index(), node.getLastAppliedLogIndex());
        } catch (IllegalStateException e) {
            LOG.debug("JRaft has failed", e);
            return 0;
        }
    }

    @Override
    public boolean isReplayed() {
        if (!replayed && logEndAtStart != Long.MAX_VALUE) {
            try {
                // A new leader may have cut the log.
                replayed = node.getLastAppliedLogIndex() >= Math.min(logEndAtStart, node.getLastLogIndex());
            } catch (IllegalStateException e) {
                LOG.debug("JRaft has failed", e);
            }
        }
        return replayed;
    }

    @Override
    public boolean isQuickToReplay() {
        return LOADED_PER_REPLAYED * (work() - savedWork) < table.positions();
    }

    private long work() {
        return table.changes() + POSITIONS_PER_ENTRY * table.summary().commands();
    }

    @Override
    public long membersIndex() {
        return storage.configurations()
                .latest()
                .map(ConfigurationHistory.Entry::index)
                .orElse(Long.MAX_VALUE);
    }

    @Override
    public Written writeTo(Path file) throws IOException {
        FrozenOffsets frozen = table.freeze();
        return new Written(new OffsetSnapshotWriter().writeAndRelease(frozen, origin, file), frozen.summary());
    }

    @Override
    public void prepareStartFrom(TableSummary state, Runnable ready) {
        // Until JRaft counts an entry as applied, its event may not have reached the history.
        if (index() < state.index()) {
            return;
        }
        // A leader can apply entries before it has stored them, and membersIndex() knows only the stored ones.
        if (!storage.hasStored(state.index(), state.term())) {
            return;
        }
        storage.recordLogEnd();
        saveHistory.accept(state, ready);
    }
}
