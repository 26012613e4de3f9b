package io.tidemark.history;

/**
 * The state of a node's history.
 *
 * @param bytes its size on disk
 * @param knownSinceMillis the time at which it begins; 0 if there is none
 * @param gaps the number of ranges that are missing since then
 */
public record HistoryStatus(State state, long bytes, long knownSinceMillis, int gaps) {

    public enum State {
        /**
         * The history is turned off.
         *
         * <p>To get a history, set the node's {@code historyRetentionHours} above 0.
         */
        OFF,
        /**
         * The node records no history for now, because it is starting, had an error in its history, or lacks disk space.
         *
         * <p>If the state persists, run {@code tidemark cluster status}, and do what the node's warning says.
         */
        UNAVAILABLE,
        /**
         * The node records new changes, and is still copying the older history from other nodes or from a backup.
         *
         * <p>Wait.
         */
        FILLING,
        /**
         * The node records the history.
         *
         * <p>Nothing.
         */
        RECORDING
    }
}
