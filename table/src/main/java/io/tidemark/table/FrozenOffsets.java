package io.tidemark.table;

import io.tidemark.core.offset.RowKey;
import java.util.List;

/**
 * An immutable view of the table at one applied index, used for snapshots and scans. Later commands do not affect it.
 * The view can be read from any thread, by one thread at a time.
 */
public interface FrozenOffsets {

    /** Returns the log index, position count and hash of this view. */
    TableSummary summary();

    /** Visits every row once, in no particular order. */
    <E extends Exception> void forEachRow(RowVisitor<E> visitor) throws E;

    /**
     * Visits rows in the unsigned order of their {@linkplain TableHash#rowHash hashes} until the visitor returns false.
     * The order is the same on every replica. The cost depends on the rows visited, not on the starting point.
     *
     * @param after the row key to start after, or "" to start at the first row. The key does not have to be in the
     *     table
     */
    void forEachRowAfter(String after, RowTaker taker);

    /**
     * Visits one broker's rows like {@link #forEachRowAfter}. Skips the other brokers' rows without sorting or
     * allocating.
     *
     * @param broker the broker's name, or "" for the default table
     */
    void forEachRowOfBrokerAfter(String broker, String after, RowTaker taker);

    /** Returns all claims, ordered by broker name. */
    List<FrozenClaim> claims();

    /** Returns all group claims, ordered by group and scope. */
    default List<GroupClaim> groupClaims() {
        return List.of();
    }

    /** Returns all bookmarks, ordered by name. */
    default List<StoredBookmark> bookmarks() {
        return List.of();
    }

    /** Visits a bookmark's rows like {@link #forEachRow}, without held flags and times. An unknown name has no rows. */
    default <E extends Exception> void forEachBookmarkedRow(String name, RowVisitor<E> visitor) throws E {}

    /** Visits the rows of {@link #forEachBookmarkedRow} in the order of {@link #forEachRowAfter}. */
    default void forEachBookmarkedRowAfter(String name, String after, RowTaker taker) {}

    /**
     * Declares that the table's rows in this view will not be read again, so that the table can stop copying rows before it
     * changes them. The summary, claims and bookmarks stay valid. Optional: a view that is never released stays valid too.
     */
    default void release() {}

    /** Callback for a scan of all rows. */
    @FunctionalInterface
    interface RowVisitor<E extends Exception> {

        /** Receives a row and its {@linkplain RowKey key}. {@code offsets} may be kept until the view is released. */
        void row(String row, OffsetRow offsets) throws E;
    }

    /** Callback for a scan that can stop early. */
    @FunctionalInterface
    interface RowTaker {

        /** Receives a row like {@link RowVisitor#row}, and returns whether to continue. */
        boolean take(String row, OffsetRow offsets);
    }
}
