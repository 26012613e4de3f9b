package io.tidemark.raft.storage;

import java.time.Duration;

/**
 * Decides when the next replacement of consumerOffset.json starts: one interval after the last one started. If the last
 * one was quick and others were slow, the next starts earlier, so that the file is not late if it is slow again.
 * Times are nanoTime values. Thread-safe.
 */
final class FileInterval {

    private final long intervalNanos;
    private long startedNanos;
    private boolean running;

    /** The longest recent duration of a replacement. It shrinks with each quicker one. */
    private long longestNanos;

    private long leadNanos;

    FileInterval(Duration interval, long now) {
        intervalNanos = interval.toNanos();
        startedNanos = now;
    }

    /** Makes the first replacement due earlier. */
    synchronized void advance(long nanos) {
        startedNanos -= nanos;
    }

    boolean isDue(long now) {
        return nanosUntilDue(now) <= 0;
    }

    synchronized long nanosUntilDue(long now) {
        return intervalNanos - leadNanos - (now - startedNanos);
    }

    synchronized void started(long now) {
        startedNanos = now;
        running = true;
    }

    synchronized void finished(long now) {
        if (running) {
            running = false;
            long took = Math.min(now - startedNanos, intervalNanos);
            longestNanos = Math.max(took, longestNanos - longestNanos / 16);
            leadNanos = Math.min(intervalNanos / 2, longestNanos - took);
        }
    }
}
