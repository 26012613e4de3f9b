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
        /** History is turned off. */
        OFF,
        /** The store is not open: the node is starting, or the store has failed or lacks disk space. */
        UNAVAILABLE,
        /** The node records history, and is copying missing history from other nodes or from a backup. */
        FILLING,
        /** The node records history. */
        RECORDING
    }
}
