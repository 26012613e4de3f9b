package io.tidemark.history.store;

import io.tidemark.core.offset.PositionKey;

/**
 * A position, in the order of the history's keys.
 *
 * @param name the {@linkplain HistoryKeys name} of its row
 */
record Slot(String name, int queueId) implements Comparable<Slot> {

    /** Precedes every position. */
    static final Slot START = new Slot("", 0);

    PositionKey key() {
        return new PositionKey(HistoryKeys.rowOfName(name), queueId);
    }

    @Override
    public int compareTo(Slot other) {
        int order = name.compareTo(other.name);
        return order != 0 ? order : Integer.compare(queueId, other.queueId);
    }
}
