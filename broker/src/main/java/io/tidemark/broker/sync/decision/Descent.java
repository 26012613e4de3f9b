package io.tidemark.broker.sync.decision;

import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.lineage.TableState;
import java.util.BitSet;
import java.util.Collection;

/** Derives from the {@link Decision}s what a table may say about itself afterwards. Used once, by one thread. */
public final class Descent {
    private final Comparison comparison;
    private final Evidence evidence;

    /** The buckets in which the table keeps an offset that may lie on the other side of a reset. */
    private final BitSet contested = new BitSet();

    /** The buckets in which Tidemark has a later offset or a reset. */
    private final BitSet mixed = new BitSet();

    /** The buckets in which the table has taken a reset, so that its own stamps no longer hold. */
    private final BitSet reset = new BitSet();

    /** Whether the table keeps an offset that Tidemark's state does not include. */
    private boolean leads;

    public Descent(Comparison comparison) {
        this.comparison = comparison;
        this.evidence = comparison.evidence;
    }

    public void add(String row, Decision decision) {
        Difference kept = decision.isTaken() ? Difference.NONE : decision.difference;
        leads |= kept == Difference.AHEAD || kept == Difference.DOUBT;
        if (kept == Difference.DOUBT || kept == Difference.RESET) {
            contested.set(Stamps.bucket(row));
        }
        if (decision.difference.isLater()) {
            mixed.set(Stamps.bucket(row));
        }
    }

    public void addTakenReset(String row) {
        reset.set(Stamps.bucket(row));
    }

    /** Records a reset that neither the table's stamp nor Tidemark's accounts for. */
    public void addUnstampedReset(String row) {
        contested.set(Stamps.bucket(row));
        mixed.set(Stamps.bucket(row));
    }

    /**
     * Keeps the table's unsent changes on record, even where they have left the offsets that the compared state has. Tidemark may have moved on
     * from that state, and neither its progress nor its deletes must undo them.
     */
    public void keepUnsentChanges(Collection<String> rows) {
        leads |= evidence.table == Evidence.Table.NEWER;
        rows.stream().mapToInt(Stamps::bucket).filter(evidence::hasUnsentReset).forEach(bucket -> {
            contested.set(bucket);
            leads = true;
        });
    }

    /** Whether the table keeps any offset that may lie on the other side of a reset. */
    public boolean isContested() {
        return !contested.isEmpty();
    }

    /** Returns the stamps of the table as it replaces Tidemark's. A contested bucket must not agree with Tidemark's. */
    public Stamps mergedStamps() {
        if (evidence.log != Evidence.Log.SAME) {
            return comparison.ownStamps.with(reset::get, bucket -> Stamps.UNKNOWN);
        }
        // A bucket that is kept as a whole still agrees with the table's other copies.
        boolean keepsAll =
                evidence.isTrusted() && !evidence.onMissing().difference.isLater();
        Stamps stored = evidence.lineage.stamps;
        return stored.with(
                contested::get,
                bucket -> keepsAll && !mixed.get(bucket) && !comparison.ownStamps.agree(stored, bucket)
                        ? comparison.ownStamps.of(bucket)
                        : Stamps.UNKNOWN);
    }

    /** Returns the table's row as it relates to Tidemark's state without a merge. */
    public TableState relatedState() {
        TableState own = evidence.own;
        Lineage lineage = evidence.lineage;
        Stamps stamps = lineage.stamps.with(
                bucket -> contested.get(bucket) || lineage.stamps.of(bucket) == Stamps.UNKNOWN,
                comparison.ownStamps::of);
        boolean precedes = !leads && !lineage.versions.isEmpty();
        TableState related =
                precedes ? own.preceding(lineage.latest()) : evidence.isTrusted() ? own : own.unversioned();
        long appliedRevision = comparison.witness.sawMaster()
                ? Math.min(own.appliedRevision, lineage.appliedRevision)
                : own.appliedRevision;
        return related.withResets(stamps, related.lastReset).with(related.merged, own.store, appliedRevision);
    }
}
