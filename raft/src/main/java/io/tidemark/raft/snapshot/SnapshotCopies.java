package io.tidemark.raft.snapshot;

import io.tidemark.raft.FailureKind;
import io.tidemark.raft.SnapshotPartListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.storage.OpenSnapshots;
import io.tidemark.raft.thread.Threads;
import java.io.IOException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads snapshot files for clients that copy them, on a dedicated thread. Thread-safe. */
public final class SnapshotCopies implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotCopies.class);

    /** Accessed only by that thread. */
    private final OpenSnapshots snapshots;

    private final ScheduledExecutorService thread = Threads.scheduler("snapshot-copies");

    SnapshotCopies(OpenSnapshots snapshots) {
        this.snapshots = snapshots;
        var unused = thread.scheduleWithFixedDelay(
                this::closeIdle, OpenSnapshots.IDLE_SECONDS, OpenSnapshots.IDLE_SECONDS, TimeUnit.SECONDS);
    }

    /** Begins to copy the newest snapshot. */
    public void begin(SnapshotPartListener listener) {
        run(listener, () -> deliver(snapshots.begin(), listener));
    }

    /** Reads another part of a copy in progress. */
    public void read(long revision, long from, SnapshotPartListener listener) {
        run(listener, () -> {
            OpenSnapshots.Part part = snapshots.read(revision, from);
            if (part == null) {
                listener.failed(new StoreFailure(
                        FailureKind.REFUSED,
                        "no snapshot of revision=" + revision + " is being copied, or it ends before from=" + from
                                + "; start a new copy"));
            } else {
                deliver(part, listener);
            }
        });
    }

    private static void deliver(OpenSnapshots.Part part, SnapshotPartListener listener) {
        listener.read(part.revision(), part.fileBytes(), part.content());
    }

    private void run(SnapshotPartListener listener, Reading reading) {
        try {
            thread.execute(() -> {
                try {
                    reading.run();
                } catch (IOException | RuntimeException e) {
                    LOG.warn("cannot copy a snapshot", e);
                    listener.failed(new StoreFailure(FailureKind.REFUSED, "the snapshot cannot be read: " + e));
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("snapshot copy rejected: the node is stopping", e);
            listener.failed(new StoreFailure(FailureKind.UNAVAILABLE, "this node is stopping"));
        }
    }

    private void closeIdle() {
        try {
            snapshots.closeIdle();
        } catch (IOException e) {
            LOG.warn("cannot close the snapshot file of an abandoned copy", e);
        }
    }

    @Override
    public void close() {
        thread.execute(this::closeAll);
        thread.shutdown();
    }

    private void closeAll() {
        try {
            snapshots.close();
        } catch (IOException e) {
            LOG.warn("cannot close a snapshot file that was being copied", e);
        }
    }

    /** Reads from a snapshot's file. */
    private interface Reading {
        void run() throws IOException;
    }
}
