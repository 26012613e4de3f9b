package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.lineage.Stamps;
import io.tidemark.broker.sync.report.Notice;
import io.tidemark.broker.sync.report.Notices;
import io.tidemark.broker.sync.table.AdminChanges;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.sync.term.Control;
import io.tidemark.broker.sync.term.Inbox;
import io.tidemark.broker.sync.term.OwnStore;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.RowPage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Applies the changes that were made in Tidemark to an attached master's table and to its copy. Each change is applied or reported, whatever
 * RocketMQ throws. Not thread-safe.
 */
final class IncomingChanges {
    private static final String APPLYING = "applying a change";

    private final OwnStore store;
    private final Inbox inbox;
    private final Control control;
    private final Notices notices;
    private final TableCopy copy;
    private final HeldPositions held;

    /**
     * Rows that were replaced since the last two watch responses. Tidemark drops such a write if it crosses a change to
     * one of the row's positions, and that change arrives in one of the next two responses.
     */
    private Set<String> replaced = new HashSet<>();

    private Set<String> replacedEarlier = new HashSet<>();

    /** The rows in which the current watch response has a change that the broker does not apply. */
    private final SortedSet<String> dropped = new TreeSet<>();

    /** The rows whose resets the table has, and its mark does not show yet. */
    private final List<String> unrecorded = new ArrayList<>();

    /** Whether the next watch response has the changes that were made while the broker could not reach Tidemark. */
    private boolean hasWaited;

    IncomingChanges(OwnStore store, Inbox inbox, Control control, Notices notices, TableCopy copy, HeldPositions held) {
        this.store = store;
        this.inbox = inbox;
        this.control = control;
        this.notices = notices;
        this.copy = copy;
        this.held = held;
    }

    /** Reports that a write is about to replace a row. */
    void replacing(String name) {
        replaced.add(name);
    }

    void reconnected() {
        hasWaited = true;
    }

    private boolean wasReplaced(String name) {
        return replaced.contains(name) || replacedEarlier.contains(name);
    }

    /**
     * Applies a watch response, and returns whether it had any change of a replicated row.
     *
     * @param batch the broker's changes that are about to be sent, by row name; loses those that Tidemark's supersede
     */
    boolean apply(RowPage changes, Map<String, Row> batch) {
        boolean changed = false;
        AdminChanges.Unwritten admins = hasWaited ? inbox.adminChanges.unwritten() : AdminChanges.Unwritten.NONE;
        for (Row change : changes.rows) {
            if (RowNames.isReplicated(change.key())) {
                changed = true;
                if (Rows.isReset(change)) {
                    unrecorded.add(change.key());
                }
                if (!inbox.followsChanges(change.key()) || (change.replace() && admins.hasAnyOf(change.key()))) {
                    decline(change, batch);
                } else {
                    apply(change, batch, admins);
                }
            }
        }
        if (!hasWaited) {
            inbox.overruleAdmins(changes.rows);
        }
        hasWaited = false;
        notices.raiseFor(Notice.DROPPED_CHANGES, dropped);
        dropped.clear();
        held.reportFailures(notices);
        replacedEarlier = replaced;
        replaced = new HashSet<>();
        return changed;
    }

    /** Records that the table has the resets up to a revision. Otherwise the next merge would move the consumers back again. */
    void recordResets(long revision) {
        if (!unrecorded.isEmpty()) {
            store.mark.setRevision(revision);
            store.mark.renewAndAdvance(Stamps.bucketsOf(unrecorded));
            unrecorded.clear();
        }
    }

    /** Overwrites a change with the broker's own row, but deletes an absent row only together with its topic. */
    private void decline(Row change, Map<String, Row> batch) {
        String name = change.key();
        if (Rows.isReset(change)) {
            dropped.add(name);
        }
        boolean isAbsent =
                !store.attempts.get(APPLYING, () -> store.offsets.rows().containsKey(name), true) && !wasReplaced(name);
        if (isAbsent && (!control.changesOffsets || !Rows.isReset(change))) {
            inbox.retained.add(name);
            return;
        }
        batch.remove(name);
        copy.update(name, Rows.positions(change));
        copy.resendRow(name);
    }

    private void apply(Row change, Map<String, Row> batch, AdminChanges.Unwritten admins) {
        String name = change.key();
        SortedMap<Integer, Long> stored = Rows.positions(change);
        Row unsent = batch.remove(name);
        if (change.replace()) {
            copy.put(name, stored);
            Map<Integer, Long> targets = new TreeMap<>();
            if (store.attempts.run(
                    APPLYING,
                    () -> stored.forEach((queueId, offset) -> targets.put(queueId, clamp(name, queueId, offset))))) {
                held.replace(name, targets);
            } else {
                held.fail(name, stored);
            }
            return;
        }
        SortedMap<Integer, Long> ownChanges = Rows.positions(unsent);
        Map<Integer, Long> resets = new TreeMap<>();
        for (int i = 0; i < change.size(); i++) {
            int queueId = change.queueId(i);
            long offset = change.offset(i);
            if (change.held(i) && admins.has(name, queueId)) {
                // The write of the tool's change releases the position.
                dropped.add(name);
                continue;
            }
            Runnable work;
            if (change.held(i)) {
                ownChanges.remove(queueId);
                work = () -> resets.put(queueId, clamp(name, queueId, offset));
            } else {
                held.cancel(name, queueId);
                work = () -> set(name, queueId, offset, ownChanges.containsKey(queueId));
            }
            if (!store.attempts.run(APPLYING, work)) {
                held.fail(name, queueId, offset);
            }
        }
        copy.update(name, stored);
        held.reset(name, resets);
        if (!ownChanges.isEmpty()) {
            batch.put(name, Rows.of(name, false, ownChanges));
            copy.update(name, ownChanges);
        }
        if ((unsent != null && unsent.replace()) || wasReplaced(name)) {
            copy.resendRow(name);
        }
    }

    /** Takes an offset that Tidemark does not hold, unless the position has moved at the broker. */
    private void set(String name, int queueId, long offset, boolean hasUnsentChange) {
        Map<Integer, Long> live = store.offsets.rows().get(name);
        Long own = live == null ? null : live.get(queueId);
        if (!hasUnsentChange && Objects.equals(own, copy.get(name, queueId))) {
            inbox.resets.cancel(name, queueId);
            if (own != null && offset < own) {
                store.mark.rewindListener().accept(name);
            }
            store.offsets.commit(name, queueId, clamp(name, queueId, offset));
        }
    }

    private long clamp(String name, int queueId, long offset) {
        return store.log.clamp(RowNames.topic(name), queueId, offset, Long.MAX_VALUE);
    }
}
