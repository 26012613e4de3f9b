package io.tidemark.raft.forward;

/**
 * The leader's state for one follower's ordered stream of batches. The stream ends when the leader returns a batch,
 * that is, sends it back to the follower without appending it to the log. The leader then returns all later batches of
 * the stream too, so the follower can retry them in their original order.
 */
public final class ForwardedStream {

    private final long epoch;

    /** Accessed only by the receiver's thread. */
    private long nextSequence;

    private volatile boolean over;

    public ForwardedStream(long epoch) {
        this.epoch = epoch;
    }

    /** Returns the epoch. A later stream from the same follower has a higher epoch. */
    long epoch() {
        return epoch;
    }

    /** Returns the sequence number of the next expected batch. */
    long nextSequence() {
        return nextSequence;
    }

    void advance() {
        nextSequence++;
    }

    /** Ends the stream, so that no more of its batches are proposed. Thread-safe. */
    void end() {
        over = true;
    }

    boolean isOver() {
        return over;
    }
}
