package io.tidemark.testkit.history;

/** What an operation asked for. */
public enum OperationKind {
    /** Commits one offset, or several as one batch. */
    COMMIT,
    /** Reads one position or several, linearizably. */
    QUERY,
    /** Reads one position or several from the node's local table. */
    STALE_QUERY
}
