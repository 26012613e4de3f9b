package io.tidemark.table;

import io.tidemark.core.offset.FormatLevel;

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
     * Returns when the i-th position was created or its offset last changed, in seconds since the epoch by the table's
     * time, or 0 if that is unknown. From {@link FormatLevel#HISTORY} on, the time is durable and equal on all replicas.
     * Below that level, loading the table resets it to 0, and so does reaching the level.
     */
    default long movedSeconds(int i) {
        return 0;
    }

    /** Returns the latest {@link #movedSeconds(int)} of the row's positions. */
    default long movedSeconds() {
        long latest = 0;
        for (int i = 0; i < size(); i++) {
            latest = Math.max(latest, movedSeconds(i));
        }
        return latest;
    }

    /**
     * Returns when an offset in the row was last committed or reset, even to the same value, in seconds since the epoch
     * by the table's time. Returns 0 if that has not happened since the table was loaded.
     */
    default long committedSeconds() {
        return 0;
    }
}
