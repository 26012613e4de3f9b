package io.tidemark.broker.lag;

import static io.tidemark.broker.lag.QueuePulls.UNKNOWN;

/**
 * How far one consumer has come in the work that waits for its threads. That work is served in the order in which it was queued; see
 * {@link Turn}. Times are milliseconds on a monotonic clock. Used only by the thread {@code tidemark-report}.
 */
final class ConsumerProgress {
    /** The nodes' limit for a stall. */
    private static final long RECENT_MILLIS = 30_000;

    /** The consumer has finished a message that was queued after this time. */
    long reached = UNKNOWN;

    private long finishedAt;

    /** When it last finished a message that had waited for long. */
    private long behindAt = UNKNOWN;

    /** That message was queued after this time. */
    long behindQueuedAfter;

    void finished(long queuedAfter, boolean hadWaited, long now) {
        finishedAt = now;
        reached = Math.max(reached, queuedAfter);
        if (hadWaited) {
            behindQueuedAfter = behindAt == now ? Math.min(behindQueuedAfter, queuedAfter) : queuedAfter;
            behindAt = now;
        }
    }

    /** Whether the consumer is working off a backlog. */
    boolean isBehind(long now) {
        return behindAt != UNKNOWN && now - behindAt < RECENT_MILLIS;
    }

    boolean isOutdated(long now) {
        return now - finishedAt >= RECENT_MILLIS;
    }
}
