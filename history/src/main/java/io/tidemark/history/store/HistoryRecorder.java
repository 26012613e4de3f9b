package io.tidemark.history.store;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.AppliedEntries;
import io.tidemark.raft.EntryChanges;
import io.tidemark.table.Claim;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.GroupClaim;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.TableSummary;
import io.tidemark.table.command.ClaimBroker;
import io.tidemark.table.command.ClaimGroup;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.NoteBroker;
import io.tidemark.table.command.ReleaseGroupClaim;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the state machine's entries to the {@link HistoryWriter}. It never waits for the writer: if the writer's queue
 * is full, the recorder stops, and the history has a gap until another node fills it. An ordinary entry costs one
 * comparison of times. Thread-safe; the lock orders the writer's queue, and is never held during I/O.
 */
final class HistoryRecorder implements AppliedEntries {

    private static final Logger LOG = LoggerFactory.getLogger(HistoryRecorder.class);

    private static final long QUEUED_EVENT_BYTES_MAX = 16 << 20;
    private static final long EVENT_BYTES = 512;
    private static final long CHANGE_BYTES = 48;

    /** A queued frozen table can keep a copy of the whole table on the heap, so only two large ones may wait. */
    private static final long QUEUED_TABLE_BYTES_MAX = 16 << 20;

    private static final long TABLE_BYTES_MIN = 8 << 10;

    private final OffsetTable table;
    private final HistoryWriter writer;
    private final AtomicLong queuedEventBytes = new AtomicLong();
    private final AtomicLong queuedTableBytes = new AtomicLong();

    /** Written under the lock. */
    private volatile boolean recording;

    /** Whether recording must not start until {@link #resume}. Written under the lock. */
    private volatile boolean suspended;

    /** The index of the last announced entry or loaded snapshot. */
    private volatile long announcedIndex;

    /** The index of the last queued event. Guarded by this. */
    private long eventIndex;

    /** The events up to this index are on disk. Written by the writer's thread only. */
    private volatile long durableIndex;

    /** The table before the last announced entry. Used by the state machine thread only. */
    private TableSummary before = TableSummary.EMPTY;

    HistoryRecorder(OffsetTable table, HistoryWriter writer) {
        this.table = table;
        this.writer = writer;
    }

    @Override
    public void beforeEntry(long index, long timeMillis) {
        announcedIndex = index;
        before = table.summary();
        if (before.formatLevel() < FormatLevel.HISTORY) {
            return;
        }
        if (before.index() == 0) {
            start(timeMillis);
            return;
        }
        if (!recording && !suspended) {
            start(0);
        }
        SampleLevel level = SampleLevel.between(before.timeMillis(), timeMillis);
        if (level != null) {
            sample(level, timeMillis);
        }
    }

    private synchronized void sample(SampleLevel level, long nowMillis) {
        if (recording) {
            boolean queued =
                    queueTable(nowMillis, (store, frozen) -> store.addSample(frozen, Mark.of(frozen.summary()), level));
            if (!queued) {
                overflow();
            }
        }
    }

    @Override
    public void applied(long index, long timeMillis, Command command, EntryChanges changes) {
        if (before.formatLevel() >= FormatLevel.HISTORY && isEvent(index, command.unwrapped())) {
            record(StoredEvent.of(new Mark(index, timeMillis), command, changes), changes);
        }
    }

    /** Excludes a repeated claim, and a notice for a broker without a claim, which change nothing, and the release of a claim. */
    private boolean isEvent(long index, Command command) {
        if (command instanceof ClaimBroker claim) {
            return table.read(view -> {
                Claim current = view.claim(claim.broker());
                return current != null && current.token() == index;
            });
        }
        if (command instanceof ClaimGroup claim) {
            return table.read(view -> {
                GroupClaim current = view.groupClaim(claim.group(), claim.scope());
                return current != null && current.token() == index;
            });
        }
        if (command instanceof NoteBroker note) {
            return table.read(view -> view.claim(note.broker()) != null);
        }
        return !(command instanceof ReleaseGroupClaim);
    }

    private synchronized void record(StoredEvent event, EntryChanges changes) {
        if (!recording) {
            return;
        }
        eventIndex = event.at().index();
        if (!queueEvent(EVENT_BYTES + CHANGE_BYTES * changes.size(), store -> store.addEvent(event, changes))) {
            overflow();
        } else if (event.truncated()) {
            // Unrecorded backward moves make the values before this entry unsafe for later points.
            stop(Mark.of(before));
            start(0);
        }
    }

    @Override
    public synchronized CompletableFuture<?> snapshotSaving(long index) {
        Mark saved = Mark.of(table.summary());
        if (recording && eventIndex > durableIndex) {
            // A call also ends the pauses of a sample before which the events wait.
            return writer.call(store -> recorded(store, saved));
        }
        fileSaved(table.summary(), () -> {});
        return CompletableFuture.completedFuture(null);
    }

    private void recorded(HistoryStore store, Mark saved) throws RocksDBException {
        store.recorded(saved);
        durableIndex = Math.max(durableIndex, saved.index());
    }

    @Override
    public synchronized void fileSaved(TableSummary state, Runnable durable) {
        Mark saved = Mark.of(state);
        if (recording) {
            // If the queue is full, the next event stops the recording and notes its end.
            boolean unused = queueEvent(EVENT_BYTES, store -> {
                recorded(store, saved);
                durable.run();
            });
        } else if (state.formatLevel() < FormatLevel.HISTORY) {
            durable.run();
        }
    }

    @Override
    public synchronized void snapshotLoaded() {
        stop(Mark.of(before));
        announcedIndex = table.summary().index();
        startIfIdle();
    }

    /** Whether the writer's queue reflects how the table reached this state. False while a snapshot is being loaded. */
    boolean hasSeen(Mark state) {
        return state.index() <= announcedIndex;
    }

    /** Starts recording without waiting for the next entry, if the table has reached format level 4. */
    synchronized void startIfIdle() {
        TableSummary now = table.summary();
        // An empty table may still be replaced by the node's snapshot.
        if (now.index() > 0 && now.formatLevel() >= FormatLevel.HISTORY) {
            start(0);
        }
    }

    /** Stops recording, because the store is not open. */
    synchronized void suspend() {
        suspended = true;
        stop(Mark.ORIGIN);
    }

    /** Allows recording again, once the writer's queue is empty. */
    synchronized void resume() {
        if (queuedEventBytes.get() == 0 && queuedTableBytes.get() == 0) {
            suspended = false;
            startIfIdle();
        }
    }

    /** Starts recording; {@code firstEntryMillis} stands in for the time of an empty table. */
    private synchronized void start(long firstEntryMillis) {
        if (recording || suspended) {
            return;
        }
        // Set before the table is frozen, so that the state machine passes on every later entry.
        recording = true;
        boolean queued = queueTable(table.summary().timeMillis(), (store, frozen) -> {
            Mark at = Mark.of(frozen.summary());
            store.startRecording(frozen, at.later(new Mark(0, firstEntryMillis)));
        });
        recording = queued;
        suspended = !queued;
    }

    private void overflow() {
        suspended = true;
        stop(Mark.of(before));
        long index = before.index();
        writer.submit(
                store -> LOG.warn(
                        "the history writer fell behind; this node has a gap in its history after revision={}", index),
                () -> {});
    }

    private void stop(Mark recorded) {
        if (recording) {
            recording = false;
            writer.submit(
                    store -> {
                        store.recorded(recorded);
                        store.stopRecording();
                    },
                    () -> {});
        }
    }

    private boolean queueEvent(long bytes, HistoryWriter.Task task) {
        if (queuedEventBytes.get() > QUEUED_EVENT_BYTES_MAX) {
            return false;
        }
        queuedEventBytes.addAndGet(bytes);
        writer.submit(task, () -> queuedEventBytes.addAndGet(-bytes));
        return true;
    }

    private interface TableTask {
        void run(HistoryStore store, FrozenOffsets table) throws RocksDBException, IOException;
    }

    /**
     * Whether another frozen table may wait. Beside a table of more than a third of the heap and its snapshot, there is
     * space for only one copy, so a hung disk would otherwise make the node run out of memory.
     */
    static boolean mayQueueTable(long queuedBytes, long tableBytes, long heapBytes) {
        return queuedBytes == 0 || (queuedBytes <= QUEUED_TABLE_BYTES_MAX && tableBytes <= heapBytes / 3);
    }

    private boolean queueTable(long nowMillis, TableTask task) {
        if (!mayQueueTable(
                queuedTableBytes.get(), table.heapBytes(), Runtime.getRuntime().maxMemory())) {
            return false;
        }
        FrozenOffsets frozen = table.freeze();
        long bytes = Math.min(TABLE_BYTES_MIN + table.heapBytes(), QUEUED_TABLE_BYTES_MAX);
        queuedTableBytes.addAndGet(bytes);
        writer.submit(
                store -> {
                    task.run(store, frozen);
                    writer.trim(store, nowMillis);
                },
                () -> {
                    frozen.release();
                    queuedTableBytes.addAndGet(-bytes);
                });
        return true;
    }
}
