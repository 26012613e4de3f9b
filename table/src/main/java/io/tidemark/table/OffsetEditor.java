package io.tidemark.table;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.util.Collection;

/**
 * The operations through which a command modifies the table. An editor is valid only during {@link OffsetTable#apply},
 * on the writer thread. What it sets, removes or copies becomes an {@link UnseenChange} of a claimed broker, except in
 * {@link #write}.
 */
public interface OffsetEditor extends ClaimView {

    /** Returns the table's current content. Its summary is that of the previous entry. */
    OffsetView view();

    /**
     * Sets one position's offset and clears its held flag.
     *
     * @param row a row key created by {@link RowKey#of}
     * @param queueId 0 to 65,535
     * @param offset the next message to read, at least 0
     */
    void put(String row, int queueId, long offset);

    /** Sets one position like {@link #put}, and marks it as held until {@link #release}. */
    void putHeld(String row, int queueId, long offset);

    /** Releases a held position. Does nothing if the position is not held or does not exist. */
    void release(String row, int queueId);

    /** Removes rows with all of their positions. Removing a group from all brokers also removes its group claims. */
    void remove(RowSelection selection);

    /** Removes the listed positions that exist. Each row that loses a position is an unseen change of the whole row. */
    void removePositions(Collection<PositionKey> keys);

    /**
     * Copies the selected rows to another group. Each copy replaces the destination group's row for the same topic and
     * broker, and none of its positions is held. Rows of the source group's retry and dead-letter topics are not
     * copied, because those topics belong to the source group alone.
     *
     * @param source the rows to copy, all of one group
     * @param destination the group that receives the copies
     */
    void copy(RowSelection source, String destination);

    /** Raises the table's {@link FormatLevel}; a level that is not higher has no effect. */
    void raiseFormatLevel(int level);

    /** Creates or replaces a broker's claim. Its token is the index of the current entry. */
    void putClaim(String broker, Claimant claimant, long timeMillis);

    /** Removes a broker's claim and unseen changes, if it has any. */
    void removeClaim(String broker);

    /** Replaces the notice of a broker's claim. Does nothing if the broker has no claim. */
    void putNotice(String broker, StoredNotice notice);

    /** Applies a write that the broker's claim permits. Positions and rows with an unseen change stay unchanged. */
    void write(BrokerWrite write, long timeMillis);

    /** Creates positions and moves them forward. Ignores smaller offsets, held positions and the replace flag. */
    void advance(BrokerRows rows);

    /** Creates or replaces a {@link StoredBookmark} of a group's current positions, or of all positions if the group is "". */
    void putBookmark(String name, String group, String account, String reason);

    /** Removes a bookmark, if it exists. */
    void removeBookmark(String name);

    /** Creates or replaces a {@link GroupClaim}. Its token is the index of the current entry. */
    void putGroupClaim(String group, String scope, String owner, long session);

    /** Sets the sequence number of a group claim, which must exist. */
    void advanceGroupClaim(String group, String scope, long sequence);

    /** Removes a group claim, if it exists. */
    void removeGroupClaim(String group, String scope);
}
