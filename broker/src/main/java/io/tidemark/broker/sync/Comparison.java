package io.tidemark.broker.sync;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Compares a broker's table with one state of Tidemark's, position by position, and derives what the table may say about itself
 * afterwards. It changes neither. Used once, by one thread.
 */
final class Comparison {
    final Evidence evidence;

    /** The buckets in which the table keeps an offset that may lie on the other side of a reset. */
    private final BitSet contested = new BitSet();

    Comparison(Evidence evidence) {
        this.evidence = evidence;
    }

    /** @param unstamped whether others than a master may have changed Tidemark's position, which renews no stamp */
    Difference compare(String row, @Nullable Long own, @Nullable Long stored, boolean unstamped) {
        Decision decision = unstamped && evidence.decision == Decision.LOAD ? Decision.LOAD : evidence.decide(row);
        // Tidemark also lacks the positions that it has rejected, and those of a table that it has never had.
        boolean mayBeUnsent = stored == null && (evidence.claim.skipped > 0 || !evidence.own.merged);
        boolean onlyProgress =
                evidence.resets(row) == Decision.Resets.SAME || (evidence.isUpToDate() && decision == Decision.HIGHER);
        Difference difference = Difference.of(mayBeUnsent ? Decision.KEEP : decision, onlyProgress, own, stored);
        Invariant.RECORDED_RESET.check(
                difference != Difference.RESET || unstamped || evidence.resets(row) != Decision.Resets.SAME);
        return difference;
    }

    /** Records that the table keeps its own offset of a position. */
    void kept(String row, Difference difference) {
        if (difference == Difference.DOUBT || difference == Difference.RESET) {
            contested.set(Stamps.bucket(row));
        }
    }

    /** Returns the stamps of the table as it replaces Tidemark's. A contested bucket must agree with neither of the two. */
    Stamps mergedStamps() {
        Stamps own = evidence.isTrusted() ? evidence.own.stamps : Stamps.NONE;
        if (evidence.log != Decision.Log.SAME) {
            return own;
        }
        return new Stamps(bucket -> contested.get(bucket) ? Stamps.UNKNOWN : evidence.lineage.stamps.of(bucket));
    }
}
