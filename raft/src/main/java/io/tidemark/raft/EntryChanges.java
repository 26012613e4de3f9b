package io.tidemark.raft;

import java.util.Arrays;

/**
 * The old and new offsets of one entry: of all its positions if the entry has an author, otherwise of those that moved
 * back or were removed. {@link io.tidemark.table.OffsetView#NONE} means no position. Immutable once the entry is
 * applied.
 */
public final class EntryChanges {

    /** Bounds the heap that the delete of a huge topic takes, to about 25 MB. */
    public static final int POSITIONS_MAX = 1 << 20;

    private String[] rows = new String[0];
    private char[] queueIds = new char[0];

    /** The old and the new offset of each position. */
    private long[] offsets = new long[0];

    private int size;
    private boolean complete = true;

    /** Adds a position, unless there are already {@link #POSITIONS_MAX}. */
    public void add(String row, int queueId, long before, long after) {
        if (size == POSITIONS_MAX) {
            complete = false;
            return;
        }
        if (size == rows.length) {
            int capacity = Math.max(8, 2 * size);
            rows = Arrays.copyOf(rows, capacity);
            queueIds = Arrays.copyOf(queueIds, capacity);
            offsets = Arrays.copyOf(offsets, 2 * capacity);
        }
        rows[size] = row;
        queueIds[size] = (char) queueId;
        offsets[2 * size] = before;
        offsets[2 * size + 1] = after;
        size++;
    }

    public int size() {
        return size;
    }

    /** Returns false if the entry changed more than {@link #POSITIONS_MAX} positions, so that some are missing here. */
    public boolean isComplete() {
        return complete;
    }

    public String row(int i) {
        return rows[i];
    }

    public int queueId(int i) {
        return queueIds[i];
    }

    public long before(int i) {
        return offsets[2 * i];
    }

    public long after(int i) {
        return offsets[2 * i + 1];
    }
}
