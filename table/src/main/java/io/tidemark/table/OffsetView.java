package io.tidemark.table;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A consistent, read-only view of the table between two log entries. It is valid only during {@link OffsetTable#read}.
 */
public interface OffsetView extends ClaimView {

    /** As {@link #claim}, but also returns the remainder of a {@linkplain Claim#isForgotten forgotten} claim. */
    @Nullable
    Claim claimOrRemainder(String broker);

    /** Returned by {@link #offset} for a position that does not exist. */
    long NONE = -1;

    /** Returns the log index, position count and hash of this view. */
    TableSummary summary();

    /** Returns the offset at {@code key} (the next message to read, at least 0), or {@link #NONE}. */
    long offset(PositionKey key);

    /** Returns whether the position is held: it was reset and has not been released since. */
    boolean held(PositionKey key);

    /**
     * Returns the revision of a reset that no write of the position has followed, or 0 if there is none. The position
     * need not be held any more. A node knows only the holds of resets from before its snapshot, and returns 1 for
     * those. So this may decide what a node proposes, but never how an entry is applied.
     */
    long resetRevision(PositionKey key);

    /** Returns whether {@link #resetRevision} can exceed 0 for a position that is not held. */
    boolean recordsResets();

    /** Returns the position's {@linkplain OffsetRow#movedSeconds(int) moved time}, or 0 if it does not exist. */
    long movedSeconds(PositionKey key);

    /** Returns the number of selected positions. Scans all rows unless the selection names a single row. */
    long positionsIn(RowSelection selection);

    /** Returns the estimated heap usage of the selected rows, in bytes. Scans like {@link #positionsIn}. */
    long heapBytesOf(RowSelection selection);

    /** Returns the estimated heap usage of all rows, without bookmarks and claims, in bytes. */
    long heapBytesOfAllRows();

    /** Returns the row with a valid {@linkplain RowKey key} as one replacing row, or no rows if it does not exist. */
    BrokerRows row(String key);

    /**
     * Returns rows of one broker as replacing rows. A row that does not exist has no positions.
     *
     * @return null if the rows have more than {@code positionsMax} positions
     */
    @Nullable
    BrokerRows wholeRows(String broker, List<String> keys, int positionsMax);

    /** Returns the numbers of the positions in {@code rows} that the table does not have. */
    BitSet newPositions(BrokerRows rows);

    /** Returns the current content of a broker's unseen changes with a revision above {@code since}. */
    BrokerChanges changes(String broker, long since);

    /** Returns all bookmarks, ordered by name. */
    List<StoredBookmark> bookmarks();

    /** Returns the bookmark with this name, or null. */
    @Nullable
    StoredBookmark bookmark(String name);

    /** Returns the claim of a group with this scope, or null. */
    @Nullable
    GroupClaim groupClaim(String group, String scope);

    /** Returns the number of group claims. */
    int groupClaimCount();

    /** Returns the number of one group's claims. */
    int groupClaimCount(String group);
}
