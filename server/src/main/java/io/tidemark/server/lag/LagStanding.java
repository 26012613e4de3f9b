package io.tidemark.server.lag;

import io.tidemark.core.protocol.lag.GroupStatus;

/**
 * How a group or a position is counted, filtered and ordered.
 *
 * @param status the last known status if {@code unknown}
 * @param losing whether it has recent dead letters, expired messages, a lost reset, or messages in a dropped topic or removed queue
 */
public record LagStanding(GroupStatus status, boolean unknown, boolean losing) {
    /** Whether it counts as having its status. What is unknown never counts as healthy. */
    public boolean hasStatus() {
        return !unknown || status.severity() > GroupStatus.OK.severity();
    }

    /** Returns the rank, on the scale of {@link GroupStatus#severity}. */
    public int severity() {
        return Math.max(status.severity(), unknown || losing ? GroupStatus.LAGGING.severity() : 0);
    }
}
