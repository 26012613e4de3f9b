package io.tidemark.broker.sync.table;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The positions that requests have committed or reset while the broker waits for a merge. Comparing the table misses those
 * that got the offset that they already had. Thread-safe.
 */
public final class TouchedPositions {
    private static final int WHOLE_ROW = -1;

    private final Map<String, Set<Integer>> rows = new ConcurrentHashMap<>();
    private volatile boolean recording = true;

    public void add(String row, int queueId) {
        if (recording) {
            rows.computeIfAbsent(row, name -> ConcurrentHashMap.newKeySet()).add(queueId);
        }
    }

    public void addRow(String row) {
        add(row, WHOLE_ROW);
    }

    public boolean has(String row, int queueId) {
        Set<Integer> queueIds = rows.get(row);
        return queueIds != null && (queueIds.contains(queueId) || queueIds.contains(WHOLE_ROW));
    }

    public boolean wasReset(String row) {
        return has(row, WHOLE_ROW);
    }

    public boolean hasAnyOf(String row) {
        return rows.containsKey(row);
    }

    /** Forgets all positions, and records from now on. */
    public void restart() {
        rows.clear();
        recording = true;
    }

    public void stop() {
        recording = false;
        rows.clear();
    }
}
