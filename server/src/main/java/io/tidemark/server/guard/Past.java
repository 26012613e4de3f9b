package io.tidemark.server.guard;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.TableHash;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * What the history knows about the offsets that a change would bring back.
 *
 * @param deletions when each topic was deleted after the time of those offsets, by the names of its broker and itself
 * @param lastUndone the revision that each position's latest undo has reverted, for the newest undos
 */
record Past(Undone undone, Map<List<String>, Long> deletions, Map<PositionKey, Long> lastUndone) {

    static final Past NONE = new Past(Undone.NONE, Map.of(), Map.of());

    /**
     * The change that an undo reverts.
     *
     * @param isOfBroker whether an admin tool made it at a broker, so that it may be one broker's part of a command
     * @param replayed the sorted hashes of the positions that it moved back, which take a tenth of the memory of their keys
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Undone(long revision, long timeMillis, boolean isOfBroker, long[] replayed) {

        static final Undone NONE = new Undone(0, 0, false, new long[0]);

        static long hash(PositionKey key) {
            return TableHash.positionHash(TableHash.rowHash(key.row()), key.queueId(), 0, false);
        }

        boolean hasReplayed(PositionKey key) {
            return replayed.length > 0 && Arrays.binarySearch(replayed, hash(key)) >= 0;
        }
    }
}
