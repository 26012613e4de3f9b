package io.tidemark.server.limit;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A token bucket that limits one client's commit rate. It holds ten seconds' worth of tokens and starts full.
 * Thread-safe and lock-free.
 *
 * <p>Its only state is the time at which the bucket will be full again. That time is less than ten seconds ahead while
 * tokens remain, and in the past when the bucket is full.
 */
final class CommitRate {

    /**
     * The bucket's capacity, as time. RocketMQ's consumers commit all their queues at once every 5 s. With less
     * capacity than that, the same queues would be rejected every time.
     */
    private static final long CAPACITY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final AtomicLong fullAtNanos;

    CommitRate(long nowNanos) {
        this.fullAtNanos = new AtomicLong(nowNanos);
    }

    /**
     * Takes tokens for {@code commits} positions, or returns false if the bucket is empty. A non-empty bucket grants
     * any amount and then stays empty for longer, so no batch is too large and the average rate still holds.
     */
    boolean take(int commits, int perSecondMax, long nowNanos) {
        long price = price(commits, perSecondMax);
        long until = fullAtNanos.get();
        while (until - nowNanos < CAPACITY_NANOS) {
            long before = fullAtNanos.compareAndExchange(until, Math.max(until - nowNanos, 0) + nowNanos + price);
            if (before == until) {
                return true;
            }
            until = before;
        }
        return false;
    }

    /** Returns the tokens of commits that were then rejected for another reason. */
    void giveBack(int commits, int perSecondMax) {
        fullAtNanos.addAndGet(-price(commits, perSecondMax));
    }

    /** Returns the refill time for these commits in nanoseconds, rounded up so that the rate is never exceeded. */
    private static long price(int commits, int perSecondMax) {
        return (commits * SECOND_NANOS + perSecondMax - 1) / perSecondMax;
    }

    /** Returns whether the bucket is full, and so equivalent to a new one. */
    boolean isFull(long nowNanos) {
        return fullAtNanos.get() - nowNanos <= 0;
    }
}
