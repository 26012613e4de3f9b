package io.tidemark.broker.lag;

/**
 * Finds out since when a running consumer should have an offset in a queue. Most clients commit only after a message, and may have started
 * at the queue's end. Used only by the thread {@code tidemark-report}.
 */
final class FirstMessage {
    private static final long NEVER = Long.MIN_VALUE;

    /** The consumer has started at this offset or before it. */
    final long start;

    /** The first offset from there on that is not known to be filtered out. */
    private long candidate;

    private long foundAt = NEVER;

    FirstMessage(long start) {
        this.start = start;
        this.candidate = start;
    }

    boolean needsLookup(long end) {
        return foundAt == NEVER && candidate < end;
    }

    void lookUp(Filter filter, int queueId, long first, long end, long now) {
        candidate = Math.max(candidate, first);
        long limit = candidate + Math.min(end - candidate, filter.messagesMax());
        candidate = filter.firstMatch(queueId, candidate, limit);
        if (candidate < limit) {
            foundAt = now;
        }
    }

    /** Returns for how long the consumer has had a message; 0 if it has had none. */
    long waitingMillis(long now) {
        return foundAt == NEVER ? 0 : now - foundAt;
    }
}
