package io.tidemark.table;

import java.util.Arrays;

/**
 * The unseen changes of one row: revisions in a primitive array, sorted by queue id. A change of the whole row has the
 * queue id {@link UnseenChange#WHOLE_ROW}, so it comes first. Not thread-safe.
 */
final class UnseenRow {

    /** Estimated overhead, excluding key characters and changes: a map entry, two objects and three arrays. */
    private static final int ROW_HEAP_BYTES = 176;

    /** Estimated size of a change: a queue id and a revision, with spare capacity. */
    private static final int CHANGE_HEAP_BYTES = 16;

    private final String key;
    private final long keyHash;
    private int[] queueIds = new int[1];
    private long[] revisions = new long[1];
    private int size;

    /** Sum of the hashes of the changes. */
    private long hash;

    UnseenRow(String key) {
        this.key = key;
        this.keyHash = TableHash.rowHash(key);
    }

    UnseenRow(UnseenRow original) {
        key = original.key;
        keyHash = original.keyHash;
        queueIds = original.queueIds.clone();
        revisions = original.revisions.clone();
        size = original.size;
        hash = original.hash;
    }

    String key() {
        return key;
    }

    int size() {
        return size;
    }

    int queueId(int i) {
        return queueIds[i];
    }

    long revision(int i) {
        return revisions[i];
    }

    long hash() {
        return hash;
    }

    long heapBytes() {
        return size == 0 ? 0 : ROW_HEAP_BYTES + key.length() + (long) CHANGE_HEAP_BYTES * size;
    }

    /** Returns the revision at which the whole row changed, or 0. */
    long wholeRowRevision() {
        return size > 0 && queueIds[0] == UnseenChange.WHOLE_ROW ? revisions[0] : 0;
    }

    /** Returns the number of positions that changed after a revision. */
    int positionsAbove(long since) {
        int count = 0;
        for (int i = 0; i < size; i++) {
            if (queueIds[i] != UnseenChange.WHOLE_ROW && revisions[i] > since) {
                count++;
            }
        }
        return count;
    }

    /** Returns whether the position or the whole row has an unseen change. */
    boolean covers(int queueId) {
        return wholeRowRevision() > 0 || Arrays.binarySearch(queueIds, 0, size, queueId) >= 0;
    }

    /** Records a change. A change of the whole row supersedes the earlier changes of its positions. */
    void record(int queueId, long revision) {
        if (queueId == UnseenChange.WHOLE_ROW) {
            size = 0;
            hash = 0;
        }
        int at = Arrays.binarySearch(queueIds, 0, size, queueId);
        if (at >= 0) {
            hash -= hashAt(at);
        } else {
            at = ~at;
            if (size == queueIds.length) {
                queueIds = Arrays.copyOf(queueIds, 2 * size);
                revisions = Arrays.copyOf(revisions, 2 * size);
            }
            System.arraycopy(queueIds, at, queueIds, at + 1, size - at);
            System.arraycopy(revisions, at, revisions, at + 1, size - at);
            queueIds[at] = queueId;
            size++;
        }
        revisions[at] = revision;
        hash += hashAt(at);
    }

    /** Drops the changes up to a revision. Returns the lowest remaining revision, or {@link Long#MAX_VALUE}. */
    long dropUpTo(long seen) {
        long oldest = Long.MAX_VALUE;
        int kept = 0;
        for (int i = 0; i < size; i++) {
            if (revisions[i] <= seen) {
                hash -= hashAt(i);
            } else {
                oldest = Math.min(oldest, revisions[i]);
                queueIds[kept] = queueIds[i];
                revisions[kept++] = revisions[i];
            }
        }
        size = kept;
        if (kept > 0 && kept < queueIds.length / 4) {
            queueIds = Arrays.copyOf(queueIds, kept);
            revisions = Arrays.copyOf(revisions, kept);
        }
        return oldest;
    }

    private long hashAt(int i) {
        return TableHash.unseenHash(keyHash, queueIds[i], revisions[i]);
    }
}
