package io.tidemark.server.limit;

import java.util.concurrent.TimeUnit;

/** How many positions one client has created in its present hour, which began with the first of them. Any thread. */
final class CreatedPositions {

    private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);

    private int count;
    private long begunNanos;

    /** Counts more of them; or none, when they would be more than {@code perHourMax}. */
    synchronized boolean add(int positions, int perHourMax, long nowNanos) {
        if (isEmpty(nowNanos)) {
            count = 0;
            begunNanos = nowNanos;
        }
        if (positions > perHourMax - count) {
            return false;
        }
        count += positions;
        return true;
    }

    /** Takes back what was counted for a commit that was then refused. */
    synchronized void giveBack(int positions) {
        count = Math.max(0, count - positions);
    }

    /** Whether it is as good as a new one. */
    synchronized boolean isEmpty(long nowNanos) {
        return count == 0 || nowNanos - begunNanos >= HOUR_NANOS;
    }
}
