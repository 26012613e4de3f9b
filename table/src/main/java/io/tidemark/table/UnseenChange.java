package io.tidemark.table;

import io.tidemark.core.offset.RowKey;

/**
 * A position or row of a claimed broker that a request other than the broker's own write has changed.
 *
 * @param row the row's {@linkplain RowKey key}
 * @param queueId the position that was set, or {@link #WHOLE_ROW} if the row was deleted or replaced by a clone
 * @param revision the revision of the latest change
 */
public record UnseenChange(String row, int queueId, long revision) {

    /** The {@link #queueId} of a change of a whole row. */
    public static final int WHOLE_ROW = -1;
}
