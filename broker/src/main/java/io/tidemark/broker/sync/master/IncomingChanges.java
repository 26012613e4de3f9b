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

/** Applies the changes that were made in Tidemark to an attached master's table and to its copy. Not thread-safe. */
final class IncomingChanges {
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
        List<String> reset = new ArrayList<>();
        AdminChanges.Unwritten admins = hasWaited ? inbox.adminChanges.unwritten() : AdminChanges.Unwritten.NONE;
        try {
            for (Row change : changes.rows) {
                if (RowNames.isReplicated(change.key())) {
                    changed = true;
                    if (Rows.isReset(change)) {
                        reset.add(change.key());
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
        } finally {
            // Even after an internal error, or every retry would move the consumers back again.
            if (!reset.isEmpty()) {
                store.mark.setRevision(changes.revision);
                store.mark.renewAndAdvance(Stamps.bucketsOf(reset));
            }
            notices.raiseFor(Notice.DROPPED_CHANGES, dropped);
            dropped.clear();
        }
        replacedEarlier = replaced;
        replaced = new HashSet<>();
        return changed;
    }

    /** Overwrites a change with the broker's own row, but deletes an absent row only together with its topic. */
    private void decline(Row change, Map<String, Row> batch) {
        String name = change.key();
        if (Rows.isReset(change)) {
            dropped.add(name);
        }
        boolean isAbsent = !store.offsets.rows().containsKey(name) && !wasReplaced(name);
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
            stored.replaceAll((queueId, offset) -> clamp(name, queueId, offset));
            held.replace(name, stored);
            return;
        }
        SortedMap<Integer, Long> ownChanges = Rows.positions(unsent);
        Map<Integer, Long> live = store.offsets.rows().get(name);
        Map<Integer, Long> resets = new TreeMap<>();
        for (int i = 0; i < change.size(); i++) {
            int queueId = change.queueId(i);
            Long own = live == null ? null : live.get(queueId);
            boolean movedHere = ownChanges.containsKey(queueId) || !Objects.equals(own, copy.get(name, queueId));
            if (change.held(i) && admins.has(name, queueId)) {
                // The write of the tool's change releases the position.
                dropped.add(name);
                continue;
            }
            if (change.held(i)) {
                resets.put(queueId, clamp(name, queueId, change.offset(i)));
                ownChanges.remove(queueId);
                continue;
            }
            held.cancel(name, queueId);
            if (!movedHere) {
                inbox.resets.cancel(name, queueId);
                if (own != null && change.offset(i) < own) {
                    store.mark.rewindListener().accept(name);
                }
                store.offsets.commit(name, queueId, clamp(name, queueId, change.offset(i)));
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

    private long clamp(String name, int queueId, long offset) {
        return store.log.clamp(RowNames.topic(name), queueId, offset, Long.MAX_VALUE);
    }
}
