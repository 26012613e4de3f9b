package io.tidemark.table;

import io.tidemark.core.offset.FormatLevel;

/**
 * A master's write of its broker's positions.
 *
 * @param token the token of the master's claim
 * @param sequence greater than that of the claim's previous write
 * @param seen the revision up to which the master has applied the unseen changes
 * @param logPosition see {@link Claim.Progress#logPosition}
 * @param mark see {@link Claim.Progress#mark}; {@link #NO_MARK} if the write has none
 * @param skipped see {@link Claim.Progress#skipped}; ignored without a mark
 * @param lineage see {@link Claim#lineage}; "" if the write has none
 * @param observing see {@link Claim#observing}
 */
public record BrokerWrite(
        long token,
        long sequence,
        long seen,
        long logPosition,
        long mark,
        long skipped,
        BrokerRows rows,
        String lineage,
        boolean observing) {

    /** The {@link #mark} of a write that has none. */
    public static final long NO_MARK = -1;

    /** @throws IllegalArgumentException if a number is negative or the lineage is invalid; the message names it */
    public BrokerWrite {
        Claim.requireAtLeast("token", token, 0);
        Claim.requireAtLeast("sequence", sequence, 0);
        Claim.requireAtLeast("seen", seen, 0);
        Claim.requireAtLeast("logPosition", logPosition, 0);
        Claim.requireAtLeast("skipped", skipped, 0);
        if (mark != NO_MARK) {
            Claim.requireAtLeast("mark", mark, 0);
        }
        if (!lineage.isEmpty()) {
            Claim.requireLineage(lineage);
        }
    }

    /** Creates a write of format level 3, which has no lineage and is not observing. */
    public BrokerWrite(
            long token, long sequence, long seen, long logPosition, long mark, long skipped, BrokerRows rows) {
        this(token, sequence, seen, logPosition, mark, skipped, rows, "", false);
    }

    public boolean hasMark() {
        return mark != NO_MARK;
    }

    public boolean hasLineage() {
        return !lineage.isEmpty();
    }

    /** Returns the lowest {@link FormatLevel} that can store this write. */
    public int formatLevel() {
        return hasLineage() || observing ? FormatLevel.LINEAGE : FormatLevel.CLAIMS;
    }
}
