package io.tidemark.broker.lag;

/**
 * The messages of one position that the broker deleted before the group read them. Used only by the thread
 * {@code tidemark-report}.
 */
final class Expiry {
    /** For how long the count is kept after the consumer has jumped ahead. */
    private static final long KEPT_MILLIS = 3_600_000;

    /** Deleted messages before this offset have been considered. */
    private long countedTo;

    private long messages;
    private long behindAt;

    /**
     * Records that the position is before the queue's start, or was in the previous pass.
     *
     * @param wanted the first offset that the group had yet to read
     */
    void behind(long wanted, long start, long now) {
        messages += Math.max(0, start - Math.max(wanted, countedTo));
        countedTo = start;
        behindAt = now;
    }

    boolean isOver(long now) {
        return now - behindAt >= KEPT_MILLIS;
    }

    long messages() {
        return messages;
    }
}
