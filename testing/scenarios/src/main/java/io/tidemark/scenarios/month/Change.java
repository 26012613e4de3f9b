package io.tidemark.scenarios.month;

/** A kind of change that the {@link Operator} makes. */
public enum Change {
    TO_TIME,
    TO_LATEST,
    REPLAY_ALL,
    TO_OFFSET,
    BEYOND_THE_END,
    SHIFT,
    SET,
    MISTYPED_GROUP,
    EDITED_EXPORT,
    UNEDITED_EXPORT,
    BOOKMARK,
    AS_OF,
    UNDO_AT_ONCE,
    UNDO_LATE,
    MQADMIN_AND_UNDO,
    CLONE,
    DELETE,
    RECREATED_TOPIC,
    JAVA_TO_TIME,
    JAVA_POSITIONS
}
