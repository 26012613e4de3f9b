package io.tidemark.core.protocol.lag;

/** The health of a position. A group has the status of its worst position, unless it is failing. */
public enum GroupStatus {
    /** Consumers keep up or catch up. If lag is unknown, an offset moved in the last minute. */
    OK(1),
    /** The offset moves, but consumers are at least 30 s behind and the lag grows. */
    LAGGING(3),
    /** A message has waited for 30 s and the offset has not moved, although consumers run or a proxy hides them. Also if their filters differ. */
    STALLED(6),
    /** A message has waited for 30 s and the offset has not moved, and no consumer is running or may read. */
    STOPPED(5),
    /** The offset moved backward in the last 5 minutes, and is still below its earlier value. */
    REWOUND(2),
    /** No offset moved in the last minute, and there is no lag or lag is unknown. */
    IDLE(0),
    /** At least a quarter of the messages that the group gets are retries. Only a group has this status, and no position. */
    FAILING(4);

    private final int severity;

    GroupStatus(int severity) {
        this.severity = severity;
    }

    /** Returns the rank from 0 to 6, in the order IDLE, OK, REWOUND, LAGGING, FAILING, STOPPED, STALLED. */
    public int severity() {
        return severity;
    }
}
