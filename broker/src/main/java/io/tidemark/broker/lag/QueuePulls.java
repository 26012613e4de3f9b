package io.tidemark.broker.lag;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * When a consumer got the unfinished messages of one queue. It asks for more messages only after it has handed the previous ones to its
 * threads, so each pull separates the messages that it got earlier from those that it gets later. Times are milliseconds on a monotonic
 * clock. Thread-safe.
 */
final class QueuePulls {
    static final long UNKNOWN = Long.MIN_VALUE;

    /** The default size of a pull. */
    static final int BATCH = 32;

    /** Enough for the 2,000 messages that a push consumer pulls beyond its offset. */
    private static final int BOUNDARIES_MAX = 80;

    /** The time from the broker's response until the consumer has it. */
    private static final long DELIVERY_MILLIS = 1_000;

    private final Deque<Boundary> boundaries = new ArrayDeque<>(2);
    private @Nullable Object connection;
    private long firstOffset = -1;
    private long lowestOffset = -1;
    private long usedAt;

    /** The consumer got all messages before the offset by {@code latest}, and the others after {@code earliest}. */
    private static final class Boundary {
        final long offset;
        final long earliest;
        final long latest;

        Boundary(long offset, long earliest, long latest) {
            this.offset = offset;
            this.earliest = earliest;
            this.latest = latest;
        }
    }

    QueuePulls(long now) {
        usedAt = now;
    }

    /**
     * Records a pull before the broker serves it.
     *
     * @param isQueued whether the consumer begins its messages in the order of their pulls
     */
    synchronized void requested(Object from, long offset, long commit, boolean isQueued, long now) {
        Boundary last = boundaries.peekLast();
        if (!from.equals(connection) || (last != null && offset < last.offset)) {
            boundaries.clear();
            connection = from;
            firstOffset = offset;
        }
        lowestOffset = lowestOffset < 0 ? offset : Math.min(lowestOffset, offset);
        trim(commit, now);
        if (isQueued) {
            add(new Boundary(offset, now, now), BATCH);
        }
    }

    /** Records that the broker has served all messages before an offset, and no others. */
    synchronized void served(long offset, long now) {
        add(new Boundary(offset, now, now + DELIVERY_MILLIS), 1);
    }

    private void add(Boundary boundary, int distanceMin) {
        Boundary last = boundaries.peekLast();
        if (boundaries.size() < BOUNDARIES_MAX && (last == null || boundary.offset - last.offset >= distanceMin)) {
            boundaries.addLast(boundary);
        }
    }

    /** Forgets the pulls of the messages before the last finished one. */
    synchronized void trim(long commit, long now) {
        usedAt = now;
        Boundary kept = null;
        while (!boundaries.isEmpty() && boundaries.getFirst().offset < commit) {
            kept = boundaries.removeFirst();
        }
        if (kept != null) {
            boundaries.addFirst(kept);
        }
    }

    /** Returns a time by which the consumer had a message, or {@link #UNKNOWN}. */
    synchronized long pulledBy(long offset) {
        return boundaries.stream()
                .filter(boundary -> boundary.offset > offset)
                .mapToLong(boundary -> boundary.latest)
                .min()
                .orElse(UNKNOWN);
    }

    /** Returns a time at which the consumer did not have a message yet, or {@link #UNKNOWN}. */
    synchronized long pulledAfter(long offset) {
        return boundaries.stream()
                .filter(boundary -> boundary.offset <= offset)
                .mapToLong(boundary -> boundary.earliest)
                .max()
                .orElse(UNKNOWN);
    }

    /** Returns the connection of the last recorded pull. */
    synchronized @Nullable Object connection() {
        return connection;
    }

    /** Returns the offset of that connection's first recorded pull, or -1. */
    synchronized long firstOffset() {
        return firstOffset;
    }

    /** Returns the lowest offset of all recorded pulls, or -1. A new group began there. */
    synchronized long lowestOffset() {
        return lowestOffset;
    }

    synchronized long usedAt() {
        return usedAt;
    }
}
