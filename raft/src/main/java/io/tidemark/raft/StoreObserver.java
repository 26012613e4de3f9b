package io.tidemark.raft;

/**
 * Receives a store's events, for metrics. Methods are called once per batch on the commit and read threads, so they
 * must return immediately and never throw.
 */
public interface StoreObserver {

    /**
     * Reports that a batch was applied or ended with an unknown outcome. Not called for rejected batches.
     *
     * @param applied true if the batch was applied, false if the outcome is unknown
     * @param requests the number of requests from this node's own clients; forwarded batches do not count
     * @param positions the number of positions in the batch; 0 for an operator's change
     * @param queuedNanos how long the oldest request waited to be proposed
     * @param loggedNanos the time from the proposal to the responses; on a follower, this includes the time at the
     *     leader
     */
    default void completed(boolean applied, int requests, int positions, long queuedNanos, long loggedNanos) {}

    /**
     * Reports that a group of linearizable reads has completed.
     *
     * @param nanos the latency of the oldest read
     */
    default void read(int reads, long nanos) {}

    /**
     * Reports that entries were written to the log and, unless fsync is off, are on disk.
     *
     * @param nanos the duration of the write
     */
    default void logged(long nanos) {}

    /** Reports that a new leader is known, which may be this node. */
    default void leaderFound() {}
}
