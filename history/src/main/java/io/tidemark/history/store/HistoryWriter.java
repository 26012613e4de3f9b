package io.tidemark.history.store;

import io.tidemark.history.HistorySettings;
import io.tidemark.raft.start.Troubles;
import io.tidemark.raft.thread.Threads;
import io.tidemark.table.OffsetTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that owns the {@link HistoryStore}. It opens the store when the first task arrives, runs the tasks in
 * order, and applies the limits. After a failure it raises a warning, drops tasks, and opens the store again; it deletes
 * a corrupt store first. It never stops the node.
 */
final class HistoryWriter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HistoryWriter.class);

    private static final String FAILURE = "history";
    private static final String SIZE = "history size";

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    /** A rebuild can finish within a second, so its warning stays long enough for monitoring to notice. */
    private static final Duration REBUILT_WARNING = Duration.ofMinutes(15);

    /** Longer than the time between two cuts of a store that stays at its limit. */
    private static final Duration SIZE_WARNING = Duration.ofHours(7);

    /** History of up to this size is kept on a full disk, because deleting it would hardly help. */
    private static final long NEGLIGIBLE_BYTES = 16 << 20;

    /** Keeps a store from closing and opening all the time on a disk that is nearly full. */
    private static final long OPEN_SPARE_BYTES = 4 << 20;

    private final Path directory;
    private final HistorySettings settings;
    private final HistoryLineage lineage;
    private final boolean recovered;
    private final LongSupplier spareBytes;
    private final Troubles troubles;
    private final OffsetTable table;
    private final HistoryRecorder recorder;
    private final AtomicInteger waitingCalls = new AtomicInteger();
    private final ScheduledExecutorService thread = Threads.scheduler("tidemark-history-writer");

    private volatile @Nullable HistoryStore store;
    private volatile long bytes;

    // The remaining fields are used by the writer's thread only.
    private boolean wasNeeded;
    private boolean closed;
    private long retryNanos = System.nanoTime();
    private long lastFailureNanos = System.nanoTime() - RETRY_INTERVAL.toNanos();
    private long rebuiltWarningEndNanos = System.nanoTime();
    private long sizeWarningEndNanos;
    private long tableMillis;

    /** Work on the open store. */
    @FunctionalInterface
    interface Task {
        void run(HistoryStore store) throws RocksDBException, IOException;
    }

    /**
     * Creates the writer.
     *
     * @param recovered see {@link HistoryStore#open}
     * @param spareBytes the free space on the history's disk that the log and snapshots do not need; may be negative
     */
    HistoryWriter(
            Path directory,
            HistorySettings settings,
            HistoryLineage lineage,
            boolean recovered,
            OffsetTable table,
            LongSupplier spareBytes,
            Troubles troubles) {
        this.directory = directory;
        this.settings = settings;
        this.lineage = lineage;
        this.recovered = recovered;
        this.spareBytes = spareBytes;
        this.troubles = troubles;
        this.table = table;
        this.recorder = new HistoryRecorder(table, this);
    }

    HistoryRecorder recorder() {
        return recorder;
    }

    /** Returns the store, or null if it is not open. */
    @Nullable
    HistoryStore store() {
        return store;
    }

    long bytes() {
        return bytes;
    }

    /** Starts the periodic check. If history is turned off, only deletes what an earlier run has left. */
    void start(Duration interval) {
        if (settings.isOff()) {
            execute(() -> guarded(() -> HistoryDatabase.destroy(directory)));
            return;
        }
        Future<?> unused = thread.scheduleWithFixedDelay(
                () -> guarded(this::check), interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Queues a task, which is dropped if the store is not open. {@code done} runs in any case. */
    void submit(Task task, Runnable done) {
        boolean queued = execute(() -> {
            try {
                guarded(() -> run(task));
            } finally {
                done.run();
            }
        });
        if (!queued) {
            done.run();
        }
    }

    /** Queues a task. The result is the store on which the task succeeded, or empty. */
    CompletableFuture<Optional<HistoryStore>> call(Task task) {
        CompletableFuture<Optional<HistoryStore>> result = new CompletableFuture<>();
        waitingCalls.incrementAndGet();
        submit(
                open -> {
                    task.run(open);
                    result.complete(Optional.of(open));
                },
                () -> {
                    waitingCalls.decrementAndGet();
                    result.complete(Optional.empty());
                });
        return result;
    }

    /** Reports that a read of a store has failed. */
    void readFailed(HistoryStore failed, RocksDBException cause) {
        submit(
                open -> {
                    if (open == failed) {
                        throw cause;
                    }
                },
                () -> {});
    }

    private boolean execute(Runnable work) {
        try {
            thread.execute(work);
            return true;
        } catch (RejectedExecutionException e) {
            LOG.debug("dropping a history task: the node is stopping", e);
            return false;
        }
    }

    private void run(Task task) throws RocksDBException, IOException {
        if (!wasNeeded && !closed) {
            wasNeeded = true;
            open();
        }
        HistoryStore open = store;
        if (open != null) {
            task.run(open);
        }
    }

    private void check() throws RocksDBException, IOException {
        if (store == null && wasNeeded && !closed && System.nanoTime() - retryNanos >= 0) {
            open();
        }
        HistoryStore open = store;
        if (open != null) {
            trim(open, tableMillis);
        }
        if (store != null || !wasNeeded) {
            recorder.resume();
        }
        if (store != null && System.nanoTime() - rebuiltWarningEndNanos >= 0) {
            troubles.withdraw(FAILURE);
        }
        if (System.nanoTime() - sizeWarningEndNanos >= 0) {
            troubles.withdraw(SIZE);
        }
    }

    private void open() throws RocksDBException, IOException {
        if (spareBytes.getAsLong() < OPEN_SPARE_BYTES) {
            pauseForSpace();
            return;
        }
        HistoryStore opened = HistoryStore.open(directory, lineage, recovered);
        if (opened == null) {
            LOG.info("deleting the history in {}: it belongs to another cluster or format version", directory);
            HistoryDatabase.destroy(directory);
            opened = HistoryStore.open(directory, lineage, recovered);
        }
        if (opened != null) {
            opened.paceSamples(() -> new SamplePace(this::isUrgent, System::nanoTime, LockSupport::parkNanos));
        }
        store = opened;
    }

    /** Whether a sample must not pause. A frozen table that waits can keep a further copy of every row on the heap. */
    private boolean isUrgent() {
        return waitingCalls.get() > 0
                || thread.isShutdown()
                || table.heapBytes() > Runtime.getRuntime().maxMemory() / 5;
    }

    /** Applies the retention and the size limits. Call on the writer's thread, as the last step of a task. */
    void trim(HistoryStore open, long nowMillis) throws RocksDBException, IOException {
        tableMillis = Math.max(tableMillis, nowMillis);
        // The table's time makes the nodes agree. The local clock keeps a leader's wrong clock from expiring
        // everything.
        long minute = SampleLevel.MINUTE.periodMillis;
        Retention.expire(
                open, Math.min(tableMillis, System.currentTimeMillis()) / minute * minute, settings.retention());
        // Leaves a margin, so that a growing history shrinks before it has to pause.
        long diskLimit = Math.max(NEGLIGIBLE_BYTES, open.bytes() + spareBytes.getAsLong() - NEGLIGIBLE_BYTES);
        if (Retention.shrink(open, Math.min(settings.bytesMax(), diskLimit))) {
            sizeWarningEndNanos = System.nanoTime() + SIZE_WARNING.toNanos();
            warn(
                    SIZE,
                    diskLimit < settings.bytesMax()
                            ? "history is being deleted early, because the disk of " + directory
                                    + " is nearly full; free some space"
                            : "history is being deleted early, because it has reached historyBytesMax="
                                    + settings.bytesMax() + "; raise that setting, or lower historyRetentionHours");
        }
        bytes = open.bytes();
        if (spareBytes.getAsLong() < 0) {
            pauseForSpace();
        }
    }

    /** Leaves the remaining space to the log and the snapshots. */
    private void pauseForSpace() throws IOException {
        closeStore();
        warn(FAILURE, "history is not recorded, because the disk of " + directory + " is nearly full; free some space");
        rebuiltWarningEndNanos = System.nanoTime();
        if (HistoryDatabase.bytes(directory) > 2 * NEGLIGIBLE_BYTES) {
            LOG.warn("deleting the history in {} to free space; it will be copied from another node", directory);
            HistoryDatabase.destroy(directory);
        }
        bytes = HistoryDatabase.bytes(directory);
    }

    private interface Work {
        void run() throws RocksDBException, IOException;
    }

    private void guarded(Work work) {
        try {
            work.run();
        } catch (RocksDBException | IOException | RuntimeException e) {
            failed(e);
        }
    }

    private void failed(Exception cause) {
        closeStore();
        long now = System.nanoTime();
        // The first retry is immediate. A store that keeps failing is retried at intervals.
        retryNanos = now - lastFailureNanos < RETRY_INTERVAL.toNanos() ? now + RETRY_INTERVAL.toNanos() : now;
        lastFailureNanos = now;
        Exception failure = cause;
        if (isCorruption(cause)) {
            try {
                HistoryDatabase.destroy(directory);
                bytes = 0;
                rebuiltWarningEndNanos = now + REBUILT_WARNING.toNanos();
                warn(
                        FAILURE,
                        "the history in " + directory + " was corrupt (" + cause.getMessage()
                                + "); the node has deleted it and rebuilds it from the other nodes; check the disk");
                return;
            } catch (IOException e) {
                failure = e;
            }
        }
        LOG.debug("the history store has failed", failure);
        rebuiltWarningEndNanos = now;
        warn(
                FAILURE,
                "history is not recorded, because " + directory + " cannot be used (" + failure
                        + "); check that its disk works and has free space; the node keeps trying");
    }

    /** Whether opening the same files again would not help. */
    private static boolean isCorruption(Exception failure) {
        Status status = failure instanceof RocksDBException rocks ? rocks.getStatus() : null;
        return status != null
                && (status.getCode() == Status.Code.Corruption
                        || status.getCode() == Status.Code.InvalidArgument
                        // A missing file has the subcode PathNotFound, which RocksDB's Java binding lacks.
                        || (status.getCode() == Status.Code.IOError
                                && status.getSubCode() == Status.SubCode.Undefined));
    }

    private void warn(String subject, String text) {
        String line = text.replaceAll("\\s+", " ");
        if (!troubles.lines().contains(line)) {
            LOG.warn("{}", line);
        }
        troubles.report(subject, line);
    }

    private void closeStore() {
        recorder.suspend();
        HistoryStore open = store;
        store = null;
        if (open != null) {
            open.close();
        }
    }

    /** Finishes the queued tasks and closes the store. Does not wait long for a disk that hangs. */
    @Override
    public void close() {
        execute(() -> {
            closed = true;
            closeStore();
        });
        thread.shutdown();
        try {
            if (!thread.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("the history store was not closed within {} s", CLOSE_TIMEOUT.toSeconds());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
