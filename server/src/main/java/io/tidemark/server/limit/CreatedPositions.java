package io.tidemark.server.limit;

import java.util.concurrent.TimeUnit;

/** Counts the positions that one client has created in a one-hour window that starts with the first. Thread-safe. */
final class CreatedPositions {

    private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);

    private int count;
    private long begunNanos;

    /** Counts new positions, or returns false without counting if the total would exceed {@code perHourMax}. */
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

    /** Subtracts the positions of a commit that was then rejected. */
    synchronized void giveBack(int positions) {
        count = Math.max(0, count - positions);
    }

    /** Returns whether nothing is counted or the window has expired. */
    synchronized boolean isEmpty(long nowNanos) {
        return count == 0 || nowNanos - begunNanos >= HOUR_NANOS;
    }
}
