package io.tidemark.raft;

/** Receives the result of a query. */
public interface QueryListener {

    /**
     * Delivers the offsets, all read at the same revision.
     *
     * @param revision the log index at which the table was read
     * @param offsets one for each key of the query; {@link io.tidemark.table.OffsetView#NONE} if the key has no
     *     offset
     */
    void completed(long revision, long[] offsets);

    /**
     * Delivers the result of a query with times, instead of {@link #completed(long, long[])}.
     *
     * @param movedSeconds when each position last moved, in Unix seconds; 0 if that is unknown
     * @param resets how many of the positions have a reset that no commit has followed
     */
    default void completed(long revision, long[] offsets, long[] movedSeconds, int resets) {
        completed(revision, offsets);
    }

    /** Reports that the query failed. */
    void failed(StoreFailure failure);
}
