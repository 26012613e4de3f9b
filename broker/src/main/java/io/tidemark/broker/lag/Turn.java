package io.tidemark.broker.lag;

import static io.tidemark.broker.lag.QueuePulls.UNKNOWN;

import org.jspecify.annotations.Nullable;

/**
 * Tells a queue that waits for a thread of its consumer from one whose message has been begun. A concurrent consumer queues each message
 * for its threads when it pulls it. An ordered consumer queues a whole queue, and again after it has worked on that for 60 s. So a message
 * has been begun once the consumer has finished one that was queued later.
 *
 * <p>Times are milliseconds on a monotonic clock. Used only by the thread {@code tidemark-report}.
 */
final class Turn {
    /** A message of a consumer that keeps up can seem 10 s old, because of the intervals of its commits and of the reports. */
    private static final long WAITED_MILLIS = 15_000;

    /** Longer than an ordered consumer's turn, with its last message and its commit. */
    private static final long ORDERED_TURN_MILLIS = 100_000;

    /** The time that a message gets after it is known to have been begun. */
    private static final long BEGUN_MILLIS = 20_000;

    private @Nullable QueuePulls pulls;

    /** When the message at the offset was first known to have been begun. */
    private long begunAt = UNKNOWN;

    /** Two moves of the offset that are more than an ordered consumer's turn apart. */
    private long movedAt = UNKNOWN;

    private long earlierMovedAt = UNKNOWN;

    static boolean hasWaited(long since, long now) {
        return since != UNKNOWN && now - since >= WAITED_MILLIS;
    }

    /** Records how far the broker has served the queue, or 0 if that is unknown. */
    void served(QueuePulls ofQueue, long offset, long pulled, long now) {
        pulls = ofQueue;
        ofQueue.trim(offset, now);
        if (pulled > 0 && pulled >= offset) {
            ofQueue.served(pulled, now);
        }
    }

    /**
     * Records that the consumer has finished all messages before an offset.
     *
     * @param storedAt when the first of them was stored, or {@link QueuePulls#UNKNOWN}
     */
    void finished(ConsumerProgress consumer, long offset, long storedAt, boolean isOrdered, long now) {
        if (movedAt == UNKNOWN || now - movedAt >= ORDERED_TURN_MILLIS) {
            earlierMovedAt = movedAt;
            movedAt = now;
        }
        long pulledAfter = pulls == null ? UNKNOWN : pulls.pulledAfter(offset - 1);
        // An ordered consumer's turn can have begun before its present messages were stored.
        long queuedAfter = isOrdered
                ? (earlierMovedAt != UNKNOWN ? earlierMovedAt : Math.min(storedAt, movedAt - ORDERED_TURN_MILLIS))
                : Math.max(storedAt, pulledAfter);
        if (queuedAfter != UNKNOWN) {
            consumer.finished(queuedAfter, hasWaited(storedAt == UNKNOWN ? queuedAfter : storedAt, now), now);
        }
    }

    /** Checks whether the consumer has begun the message at an offset, which has been the queue's first since {@code standingAt}. */
    void check(ConsumerProgress consumer, long offset, long standingAt, boolean isOrdered, long now) {
        long queuedBy = queuedBy(offset, standingAt, isOrdered);
        if (begunAt == UNKNOWN && queuedBy != UNKNOWN && consumer.reached > queuedBy) {
            begunAt = now;
        }
    }

    /** Returns a time by which the message at an offset was queued for the consumer's threads, or {@link QueuePulls#UNKNOWN}. */
    long queuedBy(long offset, long standingAt, boolean isOrdered) {
        long pulledBy = pulls == null ? UNKNOWN : pulls.pulledBy(offset);
        return isOrdered && pulledBy != UNKNOWN ? Math.max(pulledBy, standingAt) : pulledBy;
    }

    /** Records that the queue has another first message, or another consumer. */
    void restart() {
        begunAt = UNKNOWN;
    }

    boolean isBegun(long now) {
        return begunAt != UNKNOWN && now - begunAt >= BEGUN_MILLIS;
    }
}
