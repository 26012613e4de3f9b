package io.tidemark.table;

/**
 * Receives the net change of each position that one log entry changes, once per position and in the same order on every
 * replica. It is called while the table is locked, so it must not block, throw or call back into the table.
 */
public interface ChangeObserver {

    /** The observer that ignores all changes. */
    ChangeObserver NONE = new ChangeObserver() {
        @Override
        public boolean wantsAll() {
            return false;
        }

        @Override
        public void changed(String row, int queueId, long before, long after) {}
    };

    /**
     * Returns whether to report every position that the entry writes, even with an unchanged offset. Otherwise only
     * backward moves and removals are reported. Called once per entry, before the entry is applied.
     */
    boolean wantsAll();

    /**
     * Receives one position.
     *
     * @param before the offset before the entry, or {@link OffsetView#NONE} for a new position
     * @param after the offset after the entry, or {@link OffsetView#NONE} for a removed position
     */
    void changed(String row, int queueId, long before, long after);

    /** Receives, at least once, each row in which the entry changes an offset or a held flag, or removes a position. */
    default void rowChanged(String row) {}

    /** Receives a broker whose claim the entry creates, writes under or removes. */
    default void claimChanged(String broker) {}
}
