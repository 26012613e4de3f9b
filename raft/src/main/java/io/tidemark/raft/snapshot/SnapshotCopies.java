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

/** Reads snapshots' files for those who copy them, on a thread of its own. Any thread asks. */
public final class SnapshotCopies implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotCopies.class);

    /** The thread's alone. */
    private final OpenSnapshots snapshots;

    private final ScheduledExecutorService thread = Threads.scheduler("snapshot-copies");

    SnapshotCopies(OpenSnapshots snapshots) {
        this.snapshots = snapshots;
        var unused = thread.scheduleWithFixedDelay(
                this::closeIdle, OpenSnapshots.IDLE_SECONDS, OpenSnapshots.IDLE_SECONDS, TimeUnit.SECONDS);
    }

    /** Begins to copy the newest snapshot. */
    public void begin(SnapshotPartListener listener) {
        run(listener, () -> tell(snapshots.begin(), listener));
    }

    /** Goes on with one that was begun. */
    public void read(long revision, long from, SnapshotPartListener listener) {
        run(listener, () -> {
            OpenSnapshots.Part part = snapshots.read(revision, from);
            if (part == null) {
                listener.failed(new StoreFailure(
                        FailureKind.REFUSED,
                        "no snapshot of revision=" + revision + " is being copied, or it ends before from=" + from
                                + "; begin with a new one"));
            } else {
                tell(part, listener);
            }
        });
    }

    private static void tell(OpenSnapshots.Part part, SnapshotPartListener listener) {
        listener.read(part.revision(), part.fileBytes(), part.content());
    }

    private void run(SnapshotPartListener listener, Reading reading) {
        try {
            thread.execute(() -> {
                try {
                    reading.run();
                } catch (IOException | RuntimeException e) {
                    LOG.warn("A snapshot cannot be copied", e);
                    listener.failed(new StoreFailure(FailureKind.REFUSED, "the snapshot cannot be read: " + e));
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("A snapshot was to be copied from a node that stops", e);
            listener.failed(new StoreFailure(FailureKind.UNAVAILABLE, "this node is stopping"));
        }
    }

    private void closeIdle() {
        try {
            snapshots.closeIdle();
        } catch (IOException e) {
            LOG.warn("A snapshot that nobody copies any more cannot be closed", e);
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
            LOG.warn("A snapshot that was being copied cannot be closed", e);
        }
    }

    /** Reads from a snapshot's file. */
    private interface Reading {
        void run() throws IOException;
    }
}
