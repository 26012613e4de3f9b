package io.tidemark.server.limit;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * How fast one client commits: a token bucket, which holds what ten seconds bring and is full at first. Any thread,
 * without a lock.
 *
 * <p>All it keeps is the time until which everything that was taken out is paid for. That lies at most ten seconds
 * ahead while there is something in it, and in the past when it is full.
 */
final class CommitRate {

    /**
     * RocketMQ's consumers commit all their queues at once, every 5 s. With less than that put by, the same queues
     * would be refused each time.
     */
    private static final long SAVED_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final AtomicLong paidUntilNanos;

    CommitRate(long nowNanos) {
        this.paidUntilNanos = new AtomicLong(nowNanos);
    }

    /**
     * Takes commits out, or none when it is empty. With anything in it, it gives as many as are asked for and is empty
     * for the longer afterwards: no batch is too large for it, and on average the rate holds.
     */
    boolean take(int commits, int perSecondMax, long nowNanos) {
        long price = price(commits, perSecondMax);
        long until = paidUntilNanos.get();
        while (until - nowNanos < SAVED_NANOS) {
            long before = paidUntilNanos.compareAndExchange(until, Math.max(until - nowNanos, 0) + nowNanos + price);
            if (before == until) {
                return true;
            }
            until = before;
        }
        return false;
    }

    /** Puts back what was taken for commits that were then refused for another reason. */
    void giveBack(int commits, int perSecondMax) {
        paidUntilNanos.addAndGet(-price(commits, perSecondMax));
    }

    /** Rounded up, so that the rate is never more than it may be. */
    private static long price(int commits, int perSecondMax) {
        return (commits * SECOND_NANOS + perSecondMax - 1) / perSecondMax;
    }

    /** Whether it is as good as a new one. */
    boolean isFull(long nowNanos) {
        return paidUntilNanos.get() - nowNanos <= 0;
    }
}
