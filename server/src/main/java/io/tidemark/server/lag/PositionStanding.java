package io.tidemark.server.lag;

import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagCause;
import io.tidemark.core.protocol.lag.QueueReportBody;
import org.jspecify.annotations.Nullable;

/**
 * The lag and status of one position. All numbers are {@link #UNKNOWN} if its queue has no fresh report.
 *
 * @param lagMillis the age of the oldest unconsumed message; may be unknown on its own
 * @param cause why messages wait, or null if no reason is known
 * @param stranded the number of unread messages if the queue is not readable; otherwise 0, even without a report
 */
public record PositionStanding(
        GroupStatus status,
        long queueStart,
        long queueEnd,
        long lag,
        long lagMillis,
        long reportAgeMillis,
        @Nullable LagCause cause,
        long stranded) {
    public static final long UNKNOWN = QueueReportBody.NONE;

    PositionStanding(
            GroupStatus status, long queueStart, long queueEnd, long lag, long lagMillis, long reportAgeMillis) {
        this(status, queueStart, queueEnd, lag, lagMillis, reportAgeMillis, null, 0);
    }

    static PositionStanding unknown(GroupStatus status) {
        return new PositionStanding(status, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN);
    }

    /** Whether the broker has reported the queue. */
    boolean isReported() {
        return lag != UNKNOWN;
    }

    /** Converts a number that may be {@link #UNKNOWN} to the form that responses use. */
    public static @Nullable Long orNull(long value) {
        return value == UNKNOWN ? null : value;
    }
}
