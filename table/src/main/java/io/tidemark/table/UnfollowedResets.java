package io.tidemark.table;

import java.util.HashMap;
import java.util.Map;

/**
 * The revisions of the resets that no write has followed. A position stays here after a query has released its hold,
 * because the query may have come from a monitor. Guarded by the table's lock.
 *
 * <p>No snapshot has this state, so it may differ between nodes, and must never decide how an entry is applied.
 */
final class UnfollowedResets {

    /** Stands for the revision of a reset that is not recorded. No read precedes it. */
    static final long EARLIEST = 1;

    /** Bounds the heap usage to about 20 MB. Further resets are known only while their positions are held. */
    private static final int POSITIONS_MAX = 65_536;

    /** Revisions by row and queue id. */
    private final Map<String, Map<Integer, Long>> rows = new HashMap<>();

    private int positions;

    boolean isEmpty() {
        return positions == 0;
    }

    /** Returns the revision of a position's reset, or 0 if none is recorded. */
    long revision(String row, int queueId) {
        return rows.getOrDefault(row, Map.of()).getOrDefault(queueId, 0L);
    }

    void record(String row, int queueId, long revision) {
        forget(row, queueId);
        if (positions < POSITIONS_MAX) {
            rows.computeIfAbsent(row, key -> new HashMap<>()).put(queueId, revision);
            positions++;
        }
    }

    void forget(String row, int queueId) {
        Map<Integer, Long> revisions = isEmpty() ? null : rows.get(row);
        if (revisions != null && revisions.remove(queueId) != null) {
            positions--;
            if (revisions.isEmpty()) {
                rows.remove(row);
            }
        }
    }

    void forgetRow(String row) {
        Map<Integer, Long> revisions = rows.remove(row);
        positions -= revisions == null ? 0 : revisions.size();
    }
}
