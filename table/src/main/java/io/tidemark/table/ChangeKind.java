package io.tidemark.table;

/** The kinds of change that history records. */
public enum ChangeKind {
    SET,
    RESET,
    IMPORT,
    DELETE,
    CLONE,
    UNDO,
    /** A bookmark was created or deleted. */
    BOOKMARK,
    /** A claim was created, replaced or removed. */
    CLAIM,
    /** A consumer or broker moved an offset backward. */
    REWIND
}
