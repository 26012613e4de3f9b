package io.tidemark.table;

import io.tidemark.core.offset.FormatLevel;
import org.jspecify.annotations.Nullable;

/**
 * The record of which process may write a broker's positions as that broker's master.
 *
 * @param broker the broker's name in the table; "" for the default broker
 * @param token the revision of the entry that created the claim
 * @param sequence the sequence number of the last write under this token; 0 before the first
 * @param activeMillis the time of the entry that created the claim or last wrote under it, in milliseconds since the
 *     epoch
 * @param unseenChanges the number of positions and rows that other requests changed and the broker has not seen
 * @param overflow the revision at which the unseen changes overflowed; 0 if they did not, or if a write has seen it
 * @param lineage the broker's description of the message log that the stored positions refer to; opaque to nodes, and ""
 *     if there is none
 * @param notice the broker's latest notice, or null if it has sent none
 * @param observing whether the broker's last write said that the broker applies no changes made in Tidemark
 */
public record Claim(
        String broker,
        long token,
        Claimant claimant,
        long sequence,
        long activeMillis,
        Progress progress,
        int unseenChanges,
        long overflow,
        String lineage,
        @Nullable StoredNotice notice,
        boolean observing) {
    /*
     * DESCRIBE_CLAIM returns these fields:
     * - token: the revision of the entry that created the claim; 0 if the broker has no claim, and all other fields are then absent
     * - epoch: RocketMQ's master epoch or DLedger term; 0 if the broker has neither. It never falls; see Claimant
     * - owner: the claimant's address, 1 to 255 printable ASCII characters
     * - session: a number above 0 that the claimant chose at random for this claim
     * - acting: true if the claimant is a slave acting as master; otherwise absent
     * - sequence: the sequence number of the last write under this token; 0 before the first
     * - idleMillis: time since the claim or its last write: the nodes' time minus the entry's time, at least 0
     * - mark: the last mark written, which dates the positions; 0 before the first
     * - markEpoch: the epoch of the claim that wrote mark
     * - logPosition: the position in the broker's commit log up to which the stored offsets depend on that log
     * - skipped: the number of the broker's positions that Tidemark rejected, as last reported with a mark
     * - lineage: the lineage of the stored positions; absent if there is none
     * - observing: true if the broker is observing; otherwise absent
     *
     * CLAIM_BROKER is a compare-and-set. It is fenced unless previousToken is the current token and epoch is at least the current epoch.
     * If session is already the claim's session, the request succeeds and changes nothing, so it can be resent after outcome unknown. The
     * claimant reads its token with DESCRIBE_CLAIM. A new claim inherits mark, markEpoch, logPosition, skipped, lineage, observing, the
     * notice and the unseen changes.
     *
     * FORGET_BROKER removes a claim with its notice and unseen changes. changed is 1 if there was a claim. It keeps the positions, and
     * therefore their lineage for the next claim, unless the table has more than 5,000 claims. For a broker that has neither a claim nor
     * positions, it drops that lineage. While it is kept, DESCRIBE_CLAIM has forgotten=true, so that an observer does not take the
     * positions for an import.
     */

    /** Maximum length of {@link #lineage}, in characters. */
    public static final int LINEAGE_LENGTH_MAX = 1_024;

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

    /** Creates a claim that has no lineage or notice, and is not observing. */
    public Claim(
            String broker,
            long token,
            Claimant claimant,
            long sequence,
            long activeMillis,
            Progress progress,
            int unseenChanges,
            long overflow) {
        this(broker, token, claimant, sequence, activeMillis, progress, unseenChanges, overflow, "", null, false);
    }

    /**
     * Returns whether this is only the remainder of a forgotten claim. Such a record keeps the lineage, because the positions
     * stay too, and the next claimant must not take them for an import.
     */
    public boolean isForgotten() {
        return token == 0;
    }

    /** Whether this is the claim as a write has left it, and no unseen change or overflow can have kept a row of that write out. */
    public boolean isCompleteAfter(long writeToken, long writeSequence) {
        return token == writeToken && sequence == writeSequence && unseenChanges == 0 && overflow == 0;
    }

    /** Returns the lowest {@link FormatLevel} that can store this claim. */
    int formatLevel() {
        return lineage.isEmpty() && notice == null && !observing ? FormatLevel.CLAIMS : FormatLevel.LINEAGE;
    }

    /**
     * Checks a lineage that is present, and returns it.
     *
     * @throws IllegalArgumentException unless it has 1 to 1,024 printable ASCII characters
     */
    public static String requireLineage(String lineage) {
        TextRules.requirePrintableAscii("lineage", lineage, 1, LINEAGE_LENGTH_MAX);
        return lineage;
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
