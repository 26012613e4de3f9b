package io.tidemark.raft.forward;

/**
 * One sender's batches in their order, as the leader gets them. It ends with the first one that goes back: what was sent behind
 * that goes back too, so that the sender can propose all of it again without overtaking itself.
 */
public final class ForwardedStream {

    private final long epoch;

    /** The receiver's thread's alone. */
    private long nextSequence;

    private volatile boolean over;

    public ForwardedStream(long epoch) {
        this.epoch = epoch;
    }

    /** A later stream of the same sender has a higher one. */
    long epoch() {
        return epoch;
    }

    /** The number of the batch that comes next. */
    long nextSequence() {
        return nextSequence;
    }

    void advance() {
        nextSequence++;
    }

    /** Has nothing more of it proposed. Any thread. */
    void end() {
        over = true;
    }

    boolean isOver() {
        return over;
    }
}
