package io.tidemark.raft.write;

import io.tidemark.raft.StoreFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A commit or a change that passes through the batcher. The thread that settles it reports the result to its origin, once. */
public abstract sealed class PendingWrite permits PendingCommit, PendingChange {

    private static final Logger LOG = LoggerFactory.getLogger(PendingWrite.class);

    private final WriteOrigin origin;
    private final int encodedBytes;
    private final long deadlineNanos;

    PendingWrite(WriteOrigin origin, int encodedBytes, long deadlineNanos) {
        this.origin = origin;
        this.encodedBytes = encodedBytes;
        this.deadlineNanos = deadlineNanos;
    }

    /** Returns the {@link System#nanoTime} at which the write stops waiting for a leader. */
    final long deadlineNanos() {
        return deadlineNanos;
    }

    /** Returns an upper bound on the bytes that the write adds to a log entry. */
    public final int encodedBytes() {
        return encodedBytes;
    }

    final WriteOrigin origin() {
        return origin;
    }

    /** Returns the write's weight in the queue, in positions. */
    abstract int positions();

    /** Whether no other entry may be in flight together with this write. */
    abstract boolean isExclusive();

    /** Reports success. Never throws, so that one failing listener does not block the results of the others. */
    final void acknowledge(long revision, int changed) {
        try {
            origin.applied(revision, changed);
        } catch (RuntimeException e) {
            LOG.error("write applied at revision={}, but its listener threw", revision, e);
        }
    }

    /** Reports a definite rejection or an unknown outcome. Never throws. */
    final void refuse(StoreFailure failure) {
        try {
            origin.failed(failure);
        } catch (RuntimeException e) {
            LOG.error("write failed with {}, and its listener threw", failure, e);
        }
    }
}
