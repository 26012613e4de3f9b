package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.decision.Comparison;
import io.tidemark.broker.sync.decision.Decision;
import io.tidemark.broker.sync.decision.Descent;
import io.tidemark.broker.sync.decision.Difference;
import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.Fact;
import io.tidemark.broker.sync.decision.Facts;
import io.tidemark.broker.sync.decision.Rule;
import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.lineage.ToolResets;
import io.tidemark.broker.sync.lineage.Version;
import io.tidemark.broker.sync.report.Notices;
import io.tidemark.broker.sync.table.AdminChanges;
import io.tidemark.broker.sync.table.EarlyRequests;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.sync.table.StoredOffsets;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.sync.term.Inbox;
import io.tidemark.broker.sync.term.OwnStore;
import io.tidemark.broker.sync.term.ServedOffsets;
import io.tidemark.broker.wire.Row;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges Tidemark's offsets into the broker's table when a master attaches. It collects the {@link Facts} of each position, carries out
 * the {@link Decision}, and passes that on to the {@link Descent} and the {@link MergeReport}. Used once, by one thread.
 */
final class Merge {
    final MergeReport report;

    /** The revision up to which the merged table has the resets that were made in Tidemark. */
    final long appliedRevision;

    private final OwnStore store;
    private final Inbox inbox;
    private final Notices notices;
    private final StoredOffsets stored;
    private final Evidence evidence;
    private final Comparison comparison;
    private final Descent descent;
    private final Origin origin;
    private final ServedOffsets served;

    /** The broker's changes since it became master, by row name. */
    private final Map<String, Row> moved;

    private final AdminChanges.Unwritten admins;
    private final ToolResets toolResets;
    private final TableCopy copy;
    private final HeldPositions held;

    /** The rows of both sides. */
    private final Set<String> names;

    Merge(
            OwnStore store,
            Inbox inbox,
            Notices notices,
            StoredOffsets stored,
            Evidence evidence,
            Origin origin,
            ServedOffsets served) {
        this.store = store;
        this.inbox = inbox;
        this.notices = notices;
        this.stored = stored;
        this.evidence = evidence;
        this.origin = origin;
        this.served = served;
        this.comparison = new Comparison(evidence, origin.witness);
        this.descent = new Descent(comparison);
        this.report = new MergeReport(evidence);
        this.appliedRevision = stored.overflowed
                        || stored.unseen.values().stream().anyMatch(Rows::isReset)
                ? stored.revision
                : Math.min(Math.max(origin.state.appliedRevision, evidence.lineage.appliedRevision), stored.revision);
        this.moved = origin.table.changes();
        this.admins = inbox.adminChanges.unwritten();
        this.toolResets = evidence.log == Evidence.Log.SAME && !stored.overflowed
                ? ToolResets.in(stored.claim.lineage)
                : ToolResets.NONE;
        this.copy = new TableCopy(store.offsets);
        this.held = new HeldPositions(store, inbox.resets, copy, /* isLoad= */ true);
        this.names = new HashSet<>(store.offsets.rows().keySet());
        names.removeIf(name -> !RowNames.isReplicated(name));
        names.addAll(stored.rows.keySet());
        names.addAll(stored.unseen.keySet());
    }

    /**
     * Changes the broker's table, and returns a copy of it whose next comparison reports all that Tidemark must still get. Even if this
     * throws, each change up to {@link #appliedRevision} has been applied or reported.
     */
    TableCopy run() {
        for (String name : names) {
            if (!store.attempts.run("merging a row", () -> mergeRow(name))) {
                keepRow(name);
            }
        }
        held.reportFailures(notices);
        for (Row change : stored.outdated.values()) {
            if (Rows.isReset(change) && !store.attempts.run("merging a row", () -> checkOutdated(change))) {
                report.dropped.add(change.key());
            }
        }
        report.raise(store, notices, copy.positions(), origin.hasTakenState);
        served.prune();
        // These differences are no resets, so the publisher must not take them for any.
        copy.takeChanges(stored.rows.keySet()).values().forEach(copy::markUnsent);
        return copy;
    }

    /** Returns the versions that the merged table descends from, given its version just before the merge. */
    List<Version> ancestors(Version latest) {
        // Such a table may lack a reset or a row that its own version has, and a missing row would count as deleted.
        Version own = origin.state.version;
        boolean lacksOwnVersion = origin.state.mayOnlyPrecede()
                && (evidence.lineage.markOn(own.branch) < own.mark
                        || (!report.includesStored && descent.isContested()));
        return lacksOwnVersion ? Collections.emptyList() : evidence.ancestors(latest, report.includesStored);
    }

    Stamps stamps() {
        return descent.mergedStamps();
    }

    /** Returns the rows with a reset or delete that was made in Tidemark, and that no master has confirmed. */
    List<String> unconfirmedResets() {
        return Stream.concat(stored.unseen.values().stream(), stored.outdated.values().stream())
                .filter(Rows::isReset)
                .map(Row::key)
                .collect(Collectors.toList());
    }

    /** Checks a reset whose revision the table has. After a restore of Tidemark, a new reset can have such a revision. */
    private void checkOutdated(Row change) {
        // Tidemark's stamps account for a reset only once a master has confirmed it.
        descent.addUnstampedReset(change.key());
        // Tidemark's last master may have applied the change, and been cut off before it could confirm that.
        boolean wasApplied = evidence.own.appliedRevision <= stored.revision
                && (origin.isRetry
                        || (evidence.facts.has(Fact.UP_TO_DATE)
                                && !evidence.facts(change.key()).has(Fact.SAME_STAMP)));
        if (!wasApplied && evidence.table != Evidence.Table.OLDER && evidence.table != Evidence.Table.EQUAL) {
            Map<Integer, Long> own = Rows.valid(store.offsets.rows().get(change.key()));
            Map<Integer, Long> targets = Rows.positions(change);
            targets.replaceAll((queueId, offset) -> target(change.key(), queueId, offset, false, null));
            boolean hasIt =
                    change.replace() ? own.equals(targets) : own.entrySet().containsAll(targets.entrySet());
            if (!hasIt) {
                report.dropped.add(change.key());
            }
        }
    }

    private void mergeRow(String name) {
        Row row = stored.rows.get(name);
        Row unseen = stored.unseen.get(name);
        if (row != null
                && copy.putListed(row)
                && unseen == null
                && !Rows.hasHeld(row)
                && !moved.containsKey(name)
                && !toolResets.mayHave(name)) {
            return;
        }
        boolean accepts = inbox.followsChanges(name)
                && (row == null ? evidence.acceptsChanges(name) : comparison.acceptsChanges(row));
        if (unseen != null && Rows.isReset(unseen)) {
            descent.addUnstampedReset(name);
            if (!accepts || givesWay(unseen)) {
                report.dropped.add(name);
            }
        }
        if (unseen != null && unseen.replace()) {
            replaceRow(name, row, accepts && !givesWay(unseen));
        } else if (row == null) {
            mergeAbsentRow(name);
        } else {
            Map<Integer, Long> resets = new TreeMap<>();
            Map<Integer, Long> ofTools = toolResets.waitingIn(row);
            ofTools.keySet()
                    .removeIf(queueId ->
                            Rows.isHeld(row, queueId) || Rows.changes(unseen, queueId) || !mayStillWait(name, queueId));
            for (int i = 0; i < row.size(); i++) {
                boolean isUnseen = Rows.changes(unseen, row.queueId(i));
                if (row.held(i) && !isUnseen && wasAppliedBefore(name, row.queueId(i), row.offset(i))) {
                    descent.addUnstampedReset(name);
                    held.keep(name, Collections.singleton(row.queueId(i)));
                } else if (row.held(i)) {
                    boolean givesWay = (isUnseen || stored.overflowed) && admins.has(name, row.queueId(i));
                    Long target = mergeReset(name, row.queueId(i), row.offset(i), isUnseen, accepts && !givesWay);
                    resets.compute(row.queueId(i), (queueId, none) -> target);
                } else if (!mergePosition(
                        name, row.queueId(i), row.offset(i), isUnseen, ofTools.containsKey(row.queueId(i)))) {
                    ofTools.remove(row.queueId(i));
                }
            }
            held.reset(name, resets);
            if (!ofTools.isEmpty()) {
                inbox.resets.loadOfTools(name, ofTools);
            }
        }
    }

    /** Whether this broker knows of nothing that has ended a tool's reset, and has no record of its own for the position. */
    private boolean mayStillWait(String name, int queueId) {
        return inbox.followsChanges(name)
                && !inbox.resets.has(name, queueId, Objects.requireNonNull(Rows.offset(stored.rows.get(name), queueId)))
                && !store.touched.wasReset(name)
                && !inbox.resets.early.hasStarted(name, queueId)
                && !comparison.hasServedReset(name, queueId);
    }

    /** Whether this master had applied a held reset before an internal error. Its record knows what has become of it since. */
    private boolean wasAppliedBefore(String name, int queueId, long offset) {
        return origin.isRetry && inbox.resets.has(name, queueId, offset);
    }

    /** Keeps the broker's offsets of a row that RocketMQ does not let the plug-in compare, and gives up Tidemark's changes of it. */
    private void keepRow(String name) {
        Row row = stored.rows.get(name);
        Row unseen = stored.unseen.get(name);
        descent.addUnstampedReset(name);
        report.includesStored = false;
        copy.put(name, Rows.positions(row));
        if (!inbox.followsChanges(name)) {
            if ((unseen != null && Rows.isReset(unseen)) || (row != null && Rows.hasHeld(row))) {
                report.dropped.add(name);
                copy.resendRow(name);
            }
            return;
        }
        if (unseen != null && unseen.replace()) {
            held.fail(name, Rows.positions(row));
            return;
        }
        Rows.positions(row).forEach((queueId, offset) -> {
            boolean isHeld = Rows.isHeld(row, queueId);
            boolean isUnseen = Rows.changes(unseen, queueId);
            boolean hasIt = (isHeld || isUnseen)
                    && store.attempts.get("merging a row", () -> offset.equals(store.ownOffset(name, queueId)), false);
            if (isHeld && !isUnseen && wasAppliedBefore(name, queueId, offset)) {
                held.keep(name, Collections.singleton(queueId));
            } else if (isHeld && hasIt) {
                held.reset(name, Collections.singletonMap(queueId, offset));
            } else if (isHeld || (isUnseen && !hasIt)) {
                held.fail(name, queueId, offset);
            }
        });
    }

    /** Whether an admin tool has changed any of the positions of a change that has waited in Tidemark. */
    private boolean givesWay(Row unseen) {
        return unseen.replace()
                ? admins.hasAnyOf(unseen.key())
                : Rows.positions(unseen).keySet().stream().anyMatch(queueId -> admins.has(unseen.key(), queueId));
    }

    private void replaceRow(String name, @Nullable Row row, boolean accepts) {
        if (Decision.of(evidence.facts
                        .with(Fact.HELD, true)
                        .with(Fact.UNSEEN, true)
                        .with(Fact.ACCEPTED, accepts))
                .isTaken()) {
            Map<Integer, Long> positions = Rows.positions(row);
            positions.replaceAll((queueId, offset) -> target(name, queueId, offset, true, null));
            served.removeRow(name);
            inbox.resets.cancel(name);
            held.replace(name, positions);
        } else {
            report.includesStored = false;
            copy.resendRow(name);
        }
    }

    private void mergeAbsentRow(String name) {
        if (evidence.log != Evidence.Log.SAME || origin.table.row(name).isEmpty() || !RowNames.isStorable(name)) {
            return;
        }
        boolean isMoved = moved.containsKey(name) || origin.unsent.containsKey(name) || store.touched.hasAnyOf(name);
        Decision decision =
                Decision.of(comparison.factsOfAbsent(name, stored.overflowed).with(Fact.MOVED, isMoved));
        if (decision.isTaken()) {
            store.offsets.remove(name);
        }
        account(name, decision, stored.overflowed);
        report.addAbsent(decision);
    }

    /** Returns the offset at which the broker applies a held reset, or null. */
    private @Nullable Long mergeReset(String name, int queueId, long offset, boolean isUnseen, boolean accepts) {
        Long current = store.ownOffset(name, queueId);
        boolean isMoved = isMoved(name, queueId);
        // A consumer that has outlived its master may have committed the offset in its memory. That is no move from the
        // reset.
        EarlyRequests.OwnCommits commits =
                store.touched.wasReset(name) ? null : inbox.resets.early.ownCommits(name, queueId);
        boolean ignoresCommits = commits != null && commits.leaveRoomFor(offset, current);
        Long own = commits != null && ignoresCommits ? commits.before : current;
        // A reset at this broker is later than one that an earlier master received.
        boolean wasServed = Objects.equals(ignoresCommits ? own : origin.table.get(name, queueId), offset)
                || comparison.hasServedReset(name, queueId)
                || wasResetHere(name, queueId);
        Decision decision = Decision.of(comparison
                .facts(name, queueId, own, offset, false)
                .provenTo(target(name, queueId, offset, isUnseen, own))
                .with(Fact.UNPROVEN, !store.log.contains(RowNames.topic(name), queueId, offset, origin.logEnd))
                .with(Fact.MOVED, ignoresCommits ? Rows.changes(origin.unsent.get(name), queueId) : isMoved)
                .with(Fact.HELD, true)
                .with(Fact.ACCEPTED, accepts)
                .with(Fact.UNSEEN, isUnseen)
                .with(Fact.SERVED, wasServed)
                .with(Fact.RETRY, origin.isRetry)
                .with(Fact.OVERFLOWED, stored.overflowed));
        Long target = decision.offset();
        if (target == null || isUnseen) {
            inbox.resets.cancelHeld(name, queueId);
        }
        if (target != null) {
            served.remove(name, queueId);
        } else {
            // Only a write releases the position.
            copy.resend(name, Collections.singleton(queueId));
        }
        if (target != null
                ? stored.overflowed || target != offset
                : !wasServed && !decision.facts.has(Fact.SAME_STAMP)) {
            descent.addUnstampedReset(name);
        }
        if (target != null && !target.equals(own)) {
            descent.addTakenReset(name);
        }
        report.addReset(name, decision, current, commits != null && commits.haveOverwritten(offset));
        return target;
    }

    /**
     * Returns a reset's offset, lowered to what the log has.
     *
     * @param isUnseen whether no master has received the reset, so that it may be later than the broker's promotion
     */
    private long target(String name, int queueId, long offset, boolean isUnseen, @Nullable Long own) {
        boolean unproven = evidence.log == Evidence.Log.SHORT && !Objects.equals(own, offset);
        long bound =
                unproven ? evidence.provenPosition : isUnseen || stored.overflowed ? Long.MAX_VALUE : origin.logEnd;
        return clamp(name, queueId, offset, bound);
    }

    /**
     * Decides a position that Tidemark does not hold.
     *
     * @param isUnseen whether a slave or a client wrote Tidemark's offset, which the lineage therefore does not cover
     * @param isToolsReset whether that offset is the target of a tool's reset, which a commit from a consumer's memory does not end
     * @return whether the broker continues from Tidemark's offset
     */
    private boolean mergePosition(String name, int queueId, long offset, boolean isUnseen, boolean isToolsReset) {
        boolean byOthers = isUnseen || stored.overflowed;
        Long before = origin.table.get(name, queueId);
        Long own = store.ownOffset(name, queueId);
        Long proven = evidence.provenOffset(name, queueId, offset, 0);
        EarlyRequests.OwnCommits commits = isToolsReset ? inbox.resets.early.ownCommits(name, queueId) : null;
        boolean ignoresCommits = commits != null && commits.leaveRoomFor(offset, own);
        boolean isMoved = ignoresCommits ? Rows.changes(origin.unsent.get(name), queueId) : isMoved(name, queueId);
        Decision decision = Decision.of(comparison
                .facts(name, queueId, before, offset, byOthers)
                .provenTo(proven == null && byOthers ? (Long) afterCheckpoint(name, queueId, before, offset) : proven)
                .with(Fact.MOVED, isMoved)
                .with(Fact.UNSEEN, isUnseen));
        Long taken = decision.isTaken() ? decision.offset() : releasedReset(name, queueId, own, offset);
        if (taken != null) {
            inbox.resets.cancel(name, queueId);
            served.take(name, queueId, taken);
        }
        boolean isBehind = decision.difference == Difference.BEHIND;
        if (decision.rule == Rule.OBSERVED && isBehind && !byOthers && evidence.log == Evidence.Log.SAME) {
            // An observer leaves the later offset in Tidemark.
            copy.set(name, queueId, own);
            inbox.retained.add(name);
        }
        account(name, decision, byOthers);
        boolean hasLater = own == null ? before != null : own >= offset || wasResetHere(name, queueId);
        report.add(
                decision,
                before,
                own,
                evidence.log == Evidence.Log.SHORT ? clamp(name, queueId, offset, origin.logEnd) : offset,
                hasLater);
        Long usable = decision.difference.isLater() ? decision.facts.offset : null;
        if (usable != null) {
            report.unproven += proven == null && usable < clamp(name, queueId, offset, origin.logEnd) ? 1 : 0;
            if (decision.facts.has(Fact.OBSERVER)) {
                store.avoided.offer(
                        name, queueId, before, store.log.repeats(RowNames.topic(name), queueId, before, usable));
            }
        }
        return proven != null && !isMoved && (decision.isTaken() || decision.rule == Rule.SAME_OFFSET);
    }

    /** Returns as much of a slave's commit as the log proves beyond the checkpoint. */
    private long afterCheckpoint(String name, int queueId, @Nullable Long own, long offset) {
        // A slave learns of a topic's deletion late, so its commits may refer to the old topic.
        boolean mayDiffer = origin.ranDetached
                || store.record.topicDeletedPosition() >= Math.max(1, evidence.provenPosition)
                || !(store.record.hasTailOf(evidence.lineage) || store.log.isCommittedByMajority());
        long proven = clamp(name, queueId, offset, mayDiffer ? evidence.provenPosition : origin.logEnd);
        return own != null && own < offset ? Math.max(own, proven) : proven;
    }

    /** Decides a position's second offer: a reset that the {@link Preload} has proven, and that a master has since released. */
    private @Nullable Long releasedReset(String name, int queueId, @Nullable Long own, long offset) {
        Long reset = origin.heldAhead.getOrDefault(name, Collections.emptyMap()).get(queueId);
        return reset == null
                ? null
                : Decision.of(Facts.NONE
                                .withOffsets(own, reset)
                                .with(Fact.RELEASED, reset <= offset && (own == null || own < reset))
                                .with(Fact.MOVED, isMoved(name, queueId))
                                .with(Fact.OBSERVER, evidence.facts.has(Fact.OBSERVER)))
                        .offset();
    }

    private void account(String name, Decision decision, boolean byOthers) {
        descent.add(name, decision);
        if (byOthers && decision.isTaken() && decision.difference == Difference.RESET) {
            descent.addUnstampedReset(name);
        }
    }

    private long clamp(String name, int queueId, long offset, long logEnd) {
        return store.log.clamp(RowNames.topic(name), queueId, offset, logEnd);
    }

    /** Whether an operator has reset the position since the broker became master. */
    private boolean wasResetHere(String name, int queueId) {
        return store.touched.wasReset(name) && Rows.changes(moved.get(name), queueId);
    }

    private boolean isMoved(String name, int queueId) {
        return Rows.changes(moved.get(name), queueId)
                || Rows.changes(origin.unsent.get(name), queueId)
                || store.touched.has(name, queueId);
    }
}
