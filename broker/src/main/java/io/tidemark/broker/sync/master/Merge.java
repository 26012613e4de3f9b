package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.decision.Comparison;
import io.tidemark.broker.sync.decision.Decision;
import io.tidemark.broker.sync.decision.Difference;
import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.WaitingResets;
import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.publish.HeldPositions;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.sync.table.StoredOffsets;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.sync.term.ServedOffsets;
import io.tidemark.broker.wire.Row;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Merges Tidemark's offsets into the broker's table when a master attaches. For each position, the first rule that applies
 * decides:
 *
 * <ol>
 *   <li>A reset, clone or delete made in Tidemark that the table lacks is applied, if {@link Decision#acceptsChanges}.
 *   <li>A change that the broker made since it became master is kept.
 *   <li>Tidemark's offset is taken if the {@link Comparison} shows it to be later. An observer leaves it in Tidemark instead.
 * </ol>
 *
 * <p>Used once, by one thread.
 */
public final class Merge {
    public final MergeReport report = new MergeReport();
    private final Context context;
    private final StoredOffsets stored;
    private final Evidence evidence;
    private final Comparison comparison;
    private final WaitingResets waiting;
    private final Origin origin;
    private final ServedOffsets served;

    /** The broker's changes since it became master, by row name. */
    private final Map<String, Row> moved;

    private final TableCopy copy;
    private final HeldPositions held;
    private boolean includesStored = true;

    public Merge(Context context, StoredOffsets stored, Evidence evidence, Origin origin, ServedOffsets served) {
        this.context = context;
        this.stored = stored;
        this.evidence = evidence;
        this.origin = origin;
        this.served = served;
        this.comparison = new Comparison(evidence, origin.witness);
        this.waiting = new WaitingResets(context.log, evidence, origin.cut, stored.overflowed, origin.isRetry);
        this.moved = origin.table.changes();
        this.copy = new TableCopy(context.offsets);
        this.held = new HeldPositions(context.offsets, copy);
    }

    /** Changes the broker's table, and returns a copy of it whose next comparison reports all that Tidemark must still get. */
    public TableCopy run() {
        Set<String> names = new HashSet<>(context.offsets.rows().keySet());
        names.removeIf(name -> !RowNames.isReplicated(name));
        names.addAll(stored.rows.keySet());
        names.addAll(stored.unseen.keySet());
        names.forEach(this::mergeRow);
        // Tidemark's stamps account for a reset only once a master has confirmed it.
        stored.outdated.forEach((name, change) -> renewIf(Rows.isReset(change), name));
        served.prune();
        if (evidence.table != Decision.Table.OLDER && evidence.table != Decision.Table.EQUAL) {
            // After a restore, a new change can have a revision that the table has seen.
            report.droppedChanges += (int)
                    stored.outdated.values().stream().filter(this::lacksReset).count();
        }
        report.raise(context, evidence, copy.positions(), origin.hasTakenState);
        // These differences are no resets, so the publisher must not take them for any.
        copy.takeChanges(stored.rows.keySet()).values().forEach(copy::markUnsent);
        return copy;
    }

    /** Whether the merged table has each of Tidemark's offsets or a later one, so that it descends from them. */
    public boolean includesStored() {
        return includesStored;
    }

    /** Whether the merged table may lack a reset that its own version has, so that it descends from no version. */
    boolean mayLackOwnVersion() {
        return !includesStored && comparison.isContested() && origin.state.mayOnlyPrecede();
    }

    public Stamps stamps() {
        return comparison.mergedStamps();
    }

    private boolean lacksReset(Row change) {
        boolean ranOn = evidence.isUpToDate() && evidence.own.seen <= stored.revision && !origin.isRetry;
        if (ranOn && evidence.resets(change.key()) != Decision.Resets.SAME) {
            // Tidemark's last master has applied the change, and was cut off before it could confirm that.
            return false;
        }
        Map<Integer, Long> own = Rows.valid(context.offsets.rows().get(change.key()));
        Map<Integer, Long> targets = Rows.positions(change);
        targets.replaceAll((queueId, offset) -> waiting.target(change.key(), queueId, offset, false, null));
        return Rows.isReset(change)
                && !(change.replace() ? own.equals(targets) : own.entrySet().containsAll(targets.entrySet()));
    }

    private void mergeRow(String name) {
        Row row = stored.rows.get(name);
        Row unseen = stored.unseen.get(name);
        if (row != null && copy.putListed(row) && unseen == null && !Rows.hasHeld(row) && !moved.containsKey(name)) {
            return;
        }
        boolean accepts = context.followsChanges(name)
                && (row == null ? evidence.acceptsChanges(name) : comparison.acceptsChanges(row));
        if (unseen != null && Rows.isReset(unseen)) {
            comparison.kept(name, Difference.RESET);
            report.droppedChanges += accepts ? 0 : 1;
        }
        if (unseen != null && unseen.replace()) {
            replaceRow(name, row, accepts);
        } else if (row == null) {
            mergeAbsentRow(name);
        } else {
            mergePositions(row, Rows.positions(unseen).keySet(), accepts);
        }
    }

    private void replaceRow(String name, @Nullable Row row, boolean accepts) {
        if (accepts) {
            Map<Integer, Long> positions = Rows.positions(row);
            positions.replaceAll((queueId, offset) -> waiting.target(name, queueId, offset, true, null));
            served.removeRow(name);
            held.replace(name, positions);
        } else {
            includesStored = false;
            copy.resendRow(name);
        }
    }

    private void mergeAbsentRow(String name) {
        if (evidence.log != Decision.Log.SAME || origin.table.row(name).isEmpty() || !RowNames.isStorable(name)) {
            return;
        }
        Difference difference = comparison.compareAbsent(name, stored.overflowed);
        boolean isMoved = moved.containsKey(name) || origin.unsent.containsKey(name) || context.touched.hasAnyOf(name);
        if (difference == Difference.RESET && !isMoved && !context.observes) {
            context.offsets.remove(name);
            renewIf(stored.overflowed, name);
        } else {
            comparison.kept(name, difference);
            // The row may predate a delete, unless the table began empty.
            includesStored &= difference == Difference.AHEAD || evidence.table == Decision.Table.LOST;
        }
    }

    private void mergePositions(Row row, Set<Integer> unseen, boolean accepts) {
        String name = row.key();
        Map<Integer, Long> resets = new TreeMap<>();
        for (int i = 0; i < row.size(); i++) {
            int queueId = row.queueId(i);
            long offset = row.offset(i);
            boolean isUnseen = unseen.contains(queueId);
            if (!row.held(i)) {
                mergePosition(name, queueId, offset, isUnseen);
                continue;
            }
            Long own = context.ownOffset(name, queueId);
            boolean wasServed =
                    Objects.equals(origin.table.get(name, queueId), offset) || comparison.hasServedReset(name, queueId);
            // A reset at this broker is later than one that an earlier master received.
            wasServed |= wasResetHere(name, queueId);
            boolean isMoved = isMoved(name, queueId);
            boolean wasMissed =
                    !wasServed && !isMoved && !origin.isRetry && comparison.hasWitnessedReset(name, queueId);
            if (accepts
                    && (isUnseen || wasMissed || waiting.isPending(name, queueId, offset, own, wasServed, isMoved))) {
                long target = waiting.target(name, queueId, offset, isUnseen, own);
                report.rewound += own != null && own > target ? 1 : 0;
                served.remove(name, queueId);
                resets.put(queueId, target);
                renewIf(stored.overflowed || target != offset, name);
            } else {
                // Only a write releases the position.
                copy.resend(name, Collections.singleton(queueId));
                boolean followed = wasServed
                        || evidence.resets(name) == Decision.Resets.SAME
                        || evidence.own.seen >= evidence.lineage.seen;
                includesStored &= followed;
                renewIf(!wasServed && evidence.resets(name) != Decision.Resets.SAME, name);
                report.droppedChanges += !isUnseen && (waiting.mayDrop() || !followed) ? 1 : 0;
            }
        }
        held.reset(name, resets);
    }

    private void renewIf(boolean condition, String name) {
        if (condition) {
            comparison.kept(name, Difference.RESET);
        }
    }

    /** Whether an operator has reset the position since the broker became master. */
    private boolean wasResetHere(String name, int queueId) {
        return context.touched.wasReset(name) && Rows.changes(moved.get(name), queueId);
    }

    private boolean isMoved(String name, int queueId) {
        return Rows.changes(moved.get(name), queueId)
                || Rows.changes(origin.unsent.get(name), queueId)
                || context.touched.has(name, queueId);
    }

    /** @param isUnseen whether a slave or a client wrote Tidemark's offset, which the lineage therefore does not cover */
    private void mergePosition(String name, int queueId, long offset, boolean isUnseen) {
        boolean byOthers = isUnseen || stored.overflowed;
        Long before = origin.table.get(name, queueId);
        Long own = context.ownOffset(name, queueId);
        Difference difference = comparison.compare(name, queueId, before, offset, byOthers);
        Long proven = difference.isTaken() ? evidence.provenOffset(name, queueId, offset, 0) : null;
        if (difference.isTaken() && proven == null && byOthers) {
            // A slave learns of a topic's deletion late, so its commits may refer to the old topic.
            boolean mayDiffer =
                    origin.ranDetached || context.store.topicDeletedPosition() >= Math.max(1, evidence.provenPosition);
            proven = Math.max(
                    context.log.clamp(
                            RowNames.topic(name), queueId, offset, mayDiffer ? evidence.provenPosition : origin.cut),
                    difference == Difference.BEHIND && before != null ? before : 0);
            report.unproven += proven < context.log.clamp(RowNames.topic(name), queueId, offset, origin.cut) ? 1 : 0;
        }
        boolean isMoved = isMoved(name, queueId);
        report.outdated += proven != null || (isMoved && difference.isTaken()) ? 1 : 0;
        if (proven != null && !isMoved && !context.observes) {
            report.rewound += own != null && own > proven ? 1 : 0;
            renewIf(byOthers && difference == Difference.RESET, name);
            served.take(name, queueId, proven);
            return;
        }
        if (difference == Difference.BEHIND
                && !isMoved
                && !byOthers
                && proven != null
                && evidence.log == Decision.Log.SAME) {
            copy.set(name, queueId, own);
            context.retained.add(name);
        }
        Long released =
                origin.heldAhead.getOrDefault(name, Collections.emptyMap()).get(queueId);
        if (released != null && !isMoved && released <= offset && Decision.HIGHER.takes(own, released)) {
            // Consumers have moved on from a reset, further than the log proves.
            served.take(name, queueId, released);
        }
        comparison.kept(name, difference);
        boolean isLater = own == null ? before != null : own >= offset || wasResetHere(name, queueId);
        includesStored &= isLater && difference != Difference.DOUBT && difference != Difference.RESET;
        report.declined +=
                proven == null && isDeclined(difference, before, withinLog(name, queueId, offset), isUnseen) ? 1 : 0;
    }

    private long withinLog(String name, int queueId, long offset) {
        return evidence.log == Decision.Log.SHORT
                ? context.log.clamp(RowNames.topic(name), queueId, offset, origin.cut)
                : offset;
    }

    /** Whether an operator must learn that the broker keeps its own offset. */
    private boolean isDeclined(Difference difference, @Nullable Long own, long offset, boolean isUnseen) {
        if (evidence.log == Decision.Log.UNCLAIMED) {
            return own == null;
        }
        if (offset == (own == null ? 0 : own)) {
            return false;
        }
        boolean isBehind = own == null || own < offset;
        if (evidence.log == Decision.Log.SHORT) {
            return isBehind || difference == Difference.DOUBT;
        }
        if (evidence.isUpToDate() && !(isBehind && (isUnseen || !evidence.isTrusted()))) {
            return false;
        }
        return difference == Difference.DOUBT;
    }
}
