package io.tidemark.broker.sync.decision;

import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.lineage.TableState;
import io.tidemark.broker.sync.report.Invariant;
import io.tidemark.broker.wire.Row;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a broker's table with one state of Tidemark's, position by position, and derives what the table may say about itself
 * afterwards. It changes neither. Used once, by one thread.
 */
public final class Comparison {
    final Evidence evidence;

    /** The buckets in which the table keeps an offset that may lie on the other side of a reset. */
    private final BitSet contested = new BitSet();

    /** The buckets in which the table may take an offset or a reset from Tidemark. */
    private final BitSet mixed = new BitSet();

    /** Whether the table keeps an offset that Tidemark's state does not include. */
    private boolean leads;

    private final Witness witness;

    /** The table's stamps, as far as they account for its resets. */
    private final Stamps ownStamps;

    public Comparison(Evidence evidence, Witness witness) {
        this.evidence = evidence;
        this.witness = witness.holdsFor(evidence.lineage) ? witness : new Witness();
        this.ownStamps = evidence.isTrusted() || evidence.own.hasUnmasteredReset() ? evidence.own.stamps : Stamps.NONE;
    }

    /** A slave's position that is missing, or has no reset on record, yields to a live master as it does to each copy. */
    private Decision.Seen seen(String row, int queueId, boolean isMissing) {
        Decision.Seen seen = witness.of(row, queueId);
        boolean yields = witness.sawMaster() && (isMissing || ownStamps.of(Stamps.bucket(row)) == Stamps.UNKNOWN);
        return seen == Decision.Seen.NOTHING && yields ? Decision.Seen.PROGRESS : seen;
    }

    /** Whether the broker, as a slave, has seen a reset of the position, which is therefore later than its table. */
    public boolean hasWitnessedReset(String row, int queueId) {
        return evidence.isComplete() && witness.of(row, queueId) == Decision.Seen.RESET;
    }

    /** Whether the broker follows the resets that Tidemark holds for a row. */
    public boolean acceptsChanges(Row stored) {
        return evidence.acceptsChanges(stored.key())
                || IntStream.range(0, stored.size())
                        .anyMatch(i -> stored.held(i) && hasWitnessedReset(stored.key(), stored.queueId(i)));
    }

    public boolean hasServedReset(String row, int queueId) {
        return witness.hasServedReset(row, queueId, evidence.lineage);
    }

    /** Compares a row that Tidemark lacks. */
    public Difference compareAbsent(String row, boolean unstamped) {
        return compare(row, 0, 0L, null, unstamped);
    }

    /**
     * Compares one position.
     *
     * @param unstamped whether others than a master may have changed Tidemark's position, which renews no stamp
     */
    public Difference compare(String row, int queueId, @Nullable Long own, @Nullable Long stored, boolean unstamped) {
        Decision decision = unstamped && evidence.decision == Decision.LOAD
                ? Decision.LOAD
                : evidence.decide(row, seen(row, queueId, own == null));
        // Tidemark also lacks the positions that it has rejected, and those of a table that it has never had.
        boolean mayBeUnsent =
                stored == null && !witness.wasDeleted(row) && (evidence.claim.skipped > 0 || !evidence.own.merged);
        boolean onlyProgress =
                evidence.resets(row) == Decision.Resets.SAME || (evidence.isUpToDate() && decision == Decision.HIGHER);
        Difference difference = Difference.of(mayBeUnsent ? Decision.KEEP : decision, onlyProgress, own, stored);
        Invariant.RECORDED_RESET.check(
                difference != Difference.RESET || unstamped || evidence.resets(row) != Decision.Resets.SAME);
        if (difference.isTaken()) {
            mixed.set(Stamps.bucket(row));
        }
        return difference;
    }

    /** Records that the table keeps its own offset of a position. */
    public void kept(String row, Difference difference) {
        leads |= difference == Difference.AHEAD || difference == Difference.DOUBT;
        if (difference == Difference.DOUBT || difference == Difference.RESET) {
            contested.set(Stamps.bucket(row));
        }
        if (difference == Difference.RESET) {
            mixed.set(Stamps.bucket(row));
        }
    }

    /** Whether the table keeps any offset that may lie on the other side of a reset. */
    public boolean isContested() {
        return !contested.isEmpty();
    }

    /** Returns the stamps of the table as it replaces Tidemark's. A contested bucket must not agree with Tidemark's. */
    public Stamps mergedStamps() {

        if (evidence.log != Decision.Log.SAME) {
            return ownStamps;
        }
        return new Stamps(bucket -> contested.get(bucket) ? keptStamp(bucket) : evidence.lineage.stamps.of(bucket));
    }

    /** A bucket that is kept as a whole still agrees with the table's other copies. */
    private long keptStamp(int bucket) {
        boolean isUnchanged = evidence.decision == Decision.KEEP && evidence.isTrusted() && !mixed.get(bucket);
        return isUnchanged && !ownStamps.agree(evidence.lineage.stamps, bucket) ? ownStamps.of(bucket) : Stamps.UNKNOWN;
    }

    /** Returns the table's row as the comparison has related it to Tidemark's state, for a table that a store vouches for. */
    public TableState relatedState(long store) {
        TableState own = evidence.own;
        Lineage lineage = evidence.lineage;
        Stamps stamps = new Stamps(bucket -> contested.get(bucket) || lineage.stamps.of(bucket) == Stamps.UNKNOWN
                ? ownStamps.of(bucket)
                : lineage.stamps.of(bucket));
        boolean precedes = !leads && !lineage.versions.isEmpty();
        TableState related =
                precedes ? own.preceding(lineage.latest()) : evidence.isTrusted() ? own : own.unversioned();
        return related.withResets(stamps, related.lastReset)
                .with(related.merged, store, witness.sawMaster() ? Math.min(own.seen, lineage.seen) : own.seen);
    }
}
