package io.tidemark.core.offset;

/** The offsets of one consumer group for one topic on one broker, in ascending order of queue id. */
public interface OffsetRow {

    /** Returns the number of positions in the row, at least 1. */
    int size();

    /** Returns the queue id of the i-th position, 0 to 65,535. */
    int queueId(int i);

    /** Returns the offset of the i-th position, at least 0. */
    long offset(int i);

    /** Returns whether the i-th position is held: it was reset and has not been released since. */
    boolean held(int i);

    /**
     * Returns when an offset in the row was last added or changed, in seconds since the epoch by the leader's clock.
     * Returns 0 if no offset in the row has been added or changed since the table was loaded.
     */
    default long movedSeconds() {
        return 0;
    }

    /**
     * Returns when an offset in the row was last committed or reset, even to the same value. The unit and the meaning
     * of 0 are as for {@link #movedSeconds}.
     */
    default long committedSeconds() {
        return 0;
    }
}
