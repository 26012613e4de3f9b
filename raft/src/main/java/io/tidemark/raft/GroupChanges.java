package io.tidemark.raft;

import io.tidemark.core.offset.PositionKey;
import java.util.List;

/**
 * The changes of one group's positions after some revision, oldest first.
 *
 * @param relist whether changes are missing, so that the client must read the group's positions again
 */
public record GroupChanges(boolean relist, List<Change> changes) {

    /** One position's change. An offset of {@link io.tidemark.table.OffsetView#NONE} means no position. */
    public record Change(PositionKey key, long before, long after, long revision, long timeMillis) {}

    /** Returns whether there is nothing to report. */
    public boolean isEmpty() {
        return !relist && changes.isEmpty();
    }
}
