package io.tidemark.core.offset;

/**
 * The record of which process may write a broker's positions as that broker's master. See
 * {@code docs/reference/broker-protocol.md}.
 *
 * @param broker the broker's name in the table; "" for the default broker
 * @param token the revision of the entry that created the claim
 * @param sequence the sequence number of the last write under this token; 0 before the first
 * @param activeMillis the time of the entry that created the claim or last wrote under it, in milliseconds since the
 *     epoch
 * @param unseenChanges the number of positions and rows that other requests changed and the broker has not seen
 * @param overflow the revision at which the unseen changes overflowed; 0 if they did not, or if a write has seen it
 */
public record Claim(
        String broker,
        long token,
        Claimant claimant,
        long sequence,
        long activeMillis,
        Progress progress,
        int unseenChanges,
        long overflow) {

    /** Maximum number of claims in a table. */
    public static final int COUNT_MAX = 10_000;

    /** Maximum number of unseen changes of one claim. */
    public static final int UNSEEN_CHANGES_MAX = 16_384;

    /** Maximum number of unseen changes of all claims together. */
    public static final int UNSEEN_CHANGES_TOTAL_MAX = 262_144;

    /**
     * What a broker's writes have reported about its positions. A new claim inherits it.
     *
     * @param mark the last mark written, which dates the positions; 0 before the first
     * @param markEpoch the epoch of the claim that wrote the mark
     * @param logPosition the position in the broker's commit log up to which the stored offsets depend on that log
     * @param skipped the number of the broker's positions that were rejected, as reported with the mark
     */
    public record Progress(long mark, long markEpoch, long logPosition, long skipped) {

        /** The progress of a broker that has never written. */
        public static final Progress NONE = new Progress(0, 0, 0, 0);

        public Progress {
            requireAtLeast("mark", mark, 0);
            requireAtLeast("markEpoch", markEpoch, 0);
            requireAtLeast("logPosition", logPosition, 0);
            requireAtLeast("skipped", skipped, 0);
        }
    }

    /** Returns the time since the claim or its last write by the given clock, at least 0. */
    public long idleMillis(long nowMillis) {
        return Math.max(0, nowMillis - activeMillis);
    }

    /** Throws an {@link IllegalArgumentException} that names the field if its value is below {@code least}. */
    public static void requireAtLeast(String field, long value, long least) {
        if (value < least) {
            throw new IllegalArgumentException(field + '=' + value + ", expected " + least + " or more");
        }
    }
}
