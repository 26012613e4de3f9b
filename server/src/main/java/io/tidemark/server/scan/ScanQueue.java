package io.tidemark.server.scan;

import io.tidemark.core.protocol.Consistency;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.TableListener;
import io.tidemark.server.request.ReadConsistencies;
import io.tidemark.table.FrozenOffsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Batches the scans of one consistency level. One batch runs at a time, and scans that arrive meanwhile form the next
 * batch, so they share one read and one pass over the table. A batch has at most one large scan, because the data that
 * it collects takes several times the heap of its response. A scan never sees a table that was read before its request
 * arrived.
 */
final class ScanQueue {

    private static final Logger LOG = LoggerFactory.getLogger(ScanQueue.class);

    private static final StoreFailure STOPPING = new StoreFailure(FailureKind.UNAVAILABLE, "the node is stopping");

    private final OffsetStore store;
    private final Consistency consistency;
    private final int bodyBytesMax;
    private final Executor thread;

    /** Guarded by this. */
    private List<PendingScan> waiting = new ArrayList<>();

    /** Whether a batch is in flight; guarded by this. */
    private boolean busy;

    /** @param thread the single-threaded executor that scans rows */
    ScanQueue(OffsetStore store, Consistency consistency, int bodyBytesMax, Executor thread) {
        this.store = store;
        this.consistency = consistency;
        this.bodyBytesMax = bodyBytesMax;
        this.thread = thread;
    }

    /** Queues a scan. Thread-safe. */
    void submit(PendingScan scan) {
        synchronized (this) {
            waiting.add(scan);
            if (busy) {
                return;
            }
            busy = true;
        }
        beginNext();
    }

    /** Starts the next batch if any scan is waiting. Called by the thread that set {@link #busy} or ended a batch. */
    private void beginNext() {
        List<PendingScan> batch;
        synchronized (this) {
            batch = takeBatch();
            busy = !batch.isEmpty();
        }
        if (batch.isEmpty()) {
            return;
        }
        try {
            store.readAll(ReadConsistencies.of(consistency), new Reading(batch));
        } catch (RuntimeException e) {
            LOG.error("the table cannot be read, consistency={}", consistency, e);
            batch.forEach(scan -> scan.broke(e));
            run(List.of(), this::beginNext);
        }
    }

    private void scan(List<PendingScan> batch, FrozenOffsets table) {
        List<PendingScan> looking =
                batch.stream().filter(PendingScan::looksAtEveryRow).toList();
        if (!looking.isEmpty()) {
            table.<RuntimeException>forEachRow((row, offsets) -> {
                for (PendingScan scan : looking) {
                    scan.row(row, offsets);
                }
            });
        }
        boolean stale = consistency == Consistency.STALE;
        batch.forEach(scan -> scan.respond(table, stale, bodyBytesMax));
    }

    /** Runs a task on the scan thread. If the node is stopping, fails the batch and all waiting scans instead. */
    private void run(List<PendingScan> batch, Runnable task) {
        try {
            thread.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("failing the pending scans because the node is stopping", e);
            List<PendingScan> rest;
            synchronized (this) {
                rest = takeWaiting();
                busy = false;
            }
            batch.forEach(scan -> scan.failed(STOPPING));
            rest.forEach(scan -> scan.failed(STOPPING));
        }
    }

    private synchronized List<PendingScan> takeBatch() {
        List<PendingScan> batch = new ArrayList<>();
        List<PendingScan> later = new ArrayList<>();
        boolean hasLarge = false;
        for (PendingScan scan : waiting) {
            (scan.isLarge() && hasLarge ? later : batch).add(scan);
            hasLarge |= scan.isLarge();
        }
        waiting = later;
        return batch;
    }

    private synchronized List<PendingScan> takeWaiting() {
        List<PendingScan> taken = waiting;
        waiting = new ArrayList<>();
        return taken;
    }

    /** Receives the table for one batch. */
    private final class Reading implements TableListener {

        private final List<PendingScan> batch;

        Reading(List<PendingScan> batch) {
            this.batch = batch;
        }

        @Override
        public void completed(FrozenOffsets table) {
            run(batch, () -> {
                try {
                    scan(batch, table);
                } finally {
                    beginNext();
                }
            });
        }

        @Override
        public void failed(StoreFailure failure) {
            batch.forEach(scan -> scan.failed(failure));
            if (failure.kind() == FailureKind.UNAVAILABLE) {
                // The queued scans would wait just as long for a leader again, and outlast their clients' timeouts.
                takeWaiting().forEach(scan -> scan.failed(failure));
            }
            run(List.of(), ScanQueue.this::beginNext);
        }
    }
}
