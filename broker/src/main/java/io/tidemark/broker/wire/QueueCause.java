package io.tidemark.broker.wire;

/** The reason why a group does not read a queue's messages. docs/reference/codes.md explains each. */
public enum QueueCause {
    MIXED_SUBSCRIPTIONS(1),
    DUPLICATE_CLIENT_IDS(2),
    NEVER_READ(3),
    RESET_WAITING(4),
    UNSUBSCRIBED(5),
    REMOVED_QUEUE(6),
    GROUP_MISSING(8),
    PAUSED(9),
    READ_FORBIDDEN(10),
    BROADCASTING(11),
    RESET_LOST(12),
    STALE_LOCK(13),
    /** No obstacle, but the end of {@link #RESET_WAITING}. */
    RESET_FOLLOWED(14);

    /** The number in a queue report. */
    final int code;

    QueueCause(int code) {
        this.code = code;
    }
}
