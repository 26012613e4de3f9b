package io.tidemark.table;

import io.tidemark.core.offset.RowKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * All claims of a table, with their unseen changes. {@link OffsetTable} does the locking; only {@link #list},
 * {@link #claim} and {@link #claimOrRemainder} may be called without its lock.
 */
final class ClaimDirectory implements ClaimView {

    /** Estimated size of a claim, excluding its texts and unseen changes. */
    private static final int CLAIM_HEAP_BYTES = 448;

    /** Estimated size of a notice, excluding its characters. */
    private static final int NOTICE_HEAP_BYTES = 112;

    private static final Comparator<Slot> MOST_UNSEEN_FIRST =
            Comparator.<Slot>comparingInt(slot -> -slot.unseenCount).thenComparing(slot -> slot.claim.broker());

    private final Map<String, Slot> slots = new ConcurrentHashMap<>();

    /** The claims for which the current entry has recorded a change or an overflow. */
    private final List<Slot> recorded = new ArrayList<>();

    private ChangeObserver observer = ChangeObserver.NONE;
    private long revision;
    private long hash;
    private long heapBytes;
    private long unseenCount;

    /** The row of the entry's last recorded change. Saves lookups, because positions arrive grouped by row. */
    private String lastRow = "";

    /** The claim of {@link #lastRow}'s broker. */
    private @Nullable Slot lastSlot;

    /** One claim, with what it adds to the directory's totals. */
    private static final class Slot {
        volatile Claim claim;
        UnseenChanges unseen = new UnseenChanges();
        long hash;
        long heapBytes;
        int unseenCount;

        /** The revision of the last entry that added this slot to {@code recorded}. */
        long recordedAt;

        Slot(Claim claim) {
            this.claim = claim;
        }
    }

    @Nullable
    Claim claimOrRemainder(String broker) {
        Slot slot = slots.get(broker);
        return slot == null ? null : slot.claim;
    }

    @Override
    public @Nullable Claim claim(String broker) {
        Slot slot = slots.get(broker);
        return slot == null || slot.claim.isForgotten() ? null : slot.claim;
    }

    @Override
    public int claimCount() {
        return slots.size();
    }

    /** Returns the claims' contribution to the {@linkplain TableHash table hash}. */
    long hash() {
        return hash;
    }

    /** Returns the estimated heap usage, in bytes. */
    long heapBytes() {
        return heapBytes;
    }

    /** Returns all claims, ordered by broker name. Thread-safe. */
    List<Claim> list() {
        return slots.values().stream()
                .map(slot -> slot.claim)
                .filter(claim -> !claim.isForgotten())
                .sorted(Comparator.comparing(Claim::broker))
                .toList();
    }

    int activeSince(long timeMillis) {
        int count = 0;
        for (var slot : slots.values()) {
            count += slot.claim.activeMillis() >= timeMillis ? 1 : 0;
        }
        return count;
    }

    /** Returns an immutable copy of all claims, in no particular order. The unseen changes are copied on write. */
    List<FrozenClaim> freeze() {
        List<FrozenClaim> frozen = new ArrayList<>(slots.size());
        slots.values().forEach(slot -> frozen.add(new FrozenClaim(slot.claim, slot.unseen.freeze())));
        return frozen;
    }

    /**
     * Returns the current content in {@code table} of a broker's unseen changes above a revision. A {@code since} above
     * the table's revision dates from before a restore, so it does not show which changes the broker has seen.
     */
    BrokerChanges changes(String broker, long since, long tableRevision, RowDirectory table) {
        Slot slot = slots.get(broker);
        if (slot == null || since > tableRevision) {
            return new BrokerChanges(BrokerRows.none(broker), since > tableRevision);
        }
        BrokerChanges kept = slot.unseen.contentAbove(since, broker, table);
        return since < slot.claim.overflow() ? new BrokerChanges(kept.rows(), true) : kept;
    }

    /** Returns whether a broker's row has an unseen delete or clone. */
    boolean hasUnseenWholeRow(String broker, String row) {
        Slot slot = slots.get(broker);
        UnseenRow unseen = slot == null ? null : slot.unseen.of(row);
        return unseen != null && unseen.wholeRowRevision() > 0;
    }

    void beginChange(long index, ChangeObserver entryObserver) {
        observer = entryObserver;
        revision = index;
        recorded.clear();
        lastRow = "";
        lastSlot = null;
    }

    /** Records an unseen change, if the row's broker has a claim; see {@link UnseenChange}. */
    void record(String row, int queueId) {
        if (slots.isEmpty()) {
            return;
        }
        if (!row.equals(lastRow)) {
            lastRow = row;
            lastSlot = slots.get(RowKey.broker(row));
        }
        Slot slot = lastSlot;
        if (slot != null && !slot.claim.isForgotten()) {
            markRecorded(slot);
            slot.unseen.record(row, queueId, revision);
        }
    }

    private void markRecorded(Slot slot) {
        if (slot.recordedAt != revision) {
            slot.recordedAt = revision;
            slot.unseen = slot.unseen.writable();
            recorded.add(slot);
        }
    }

    /**
     * Completes the claims for which the entry recorded changes. Overflow is decided only here: within an entry, the
     * count can rise and fall in an order that differs between replicas.
     */
    void endChange() {
        observer = ChangeObserver.NONE;
        for (Slot slot : recorded) {
            update(slot, slot.claim.overflow(), slot.claim.notice());
            while (slot.unseenCount > Claim.UNSEEN_CHANGES_MAX) {
                overflow(slot);
            }
        }
        if (unseenCount > Claim.UNSEEN_CHANGES_TOTAL_MAX) {
            PriorityQueue<Slot> largest = new PriorityQueue<>(MOST_UNSEEN_FIRST);
            largest.addAll(slots.values());
            while (unseenCount > Claim.UNSEEN_CHANGES_TOTAL_MAX) {
                Slot slot = largest.remove();
                overflow(slot);
                markRecorded(slot);
                largest.add(slot);
            }
        }
    }

    /** Drops a claim's changes of positions or, if it has none, its changes of whole rows. */
    private void overflow(Slot slot) {
        UnseenChanges kept = slot.unseen.wholeRows();
        slot.unseen = kept.size() < slot.unseen.size() ? kept : new UnseenChanges();
        update(slot, revision, slot.claim.notice());
    }

    /** Passes on the name of each broker for which the last entry recorded a change. */
    void forEachRecorded(Consumer<String> broker) {
        for (Slot slot : recorded) {
            broker.accept(slot.claim.broker());
        }
    }

    /** Creates a claim whose token is the current entry's revision. It inherits from the broker's previous claim. */
    void put(String broker, Claimant claimant, long timeMillis) {
        Slot slot = slots.get(broker);
        Claim before = slot == null ? null : slot.claim;
        Claim claim = before == null
                ? new Claim(broker, revision, claimant, 0, timeMillis, Claim.Progress.NONE, 0, 0)
                : new Claim(
                        broker,
                        revision,
                        claimant,
                        0,
                        timeMillis,
                        before.progress(),
                        before.unseenChanges(),
                        before.overflow(),
                        before.lineage(),
                        before.notice(),
                        before.observing());
        publish(slots.computeIfAbsent(broker, name -> new Slot(claim)), claim);
        observer.claimChanged(broker);
    }

    /** Adds a claim from a file. The caller has validated the claim and its changes. */
    void load(Claim claim, List<UnseenChange> changes) {
        Slot slot = new Slot(claim);
        changes.forEach(change -> slot.unseen.record(change.row(), change.queueId(), change.revision()));
        slots.put(claim.broker(), slot);
        update(slot, claim.overflow(), claim.notice());
    }

    /** Replaces the notice of a broker's claim, which must exist. */
    void note(String broker, StoredNotice notice) {
        Slot slot = Objects.requireNonNull(slots.get(broker), broker);
        update(slot, slot.claim.overflow(), notice);
    }

    /** Removes a claim, and returns whether it existed. Its lineage stays, unless that could crowd out claims. */
    boolean remove(String broker) {
        Claim claim = claim(broker);
        if (claim == null) {
            return false;
        }
        drop(broker);
        observer.claimChanged(broker);
        if (!claim.lineage().isEmpty() && slots.size() < Claim.COUNT_MAX / 2) {
            load(
                    new Claim(
                            broker, 0, claim.claimant(), 0, 0, Claim.Progress.NONE, 0, 0, claim.lineage(), null, false),
                    List.of());
        }
        return true;
    }

    /** Removes all that is kept for a broker, even the lineage of a forgotten claim. */
    void drop(String broker) {
        Slot slot = slots.remove(broker);
        if (slot != null) {
            hash -= slot.hash;
            heapBytes -= slot.heapBytes;
            unseenCount -= slot.unseenCount;
        }
    }

    /**
     * Updates a claim for a write that it permits.
     *
     * @return the changes that the write has not seen, or null if it is behind and must change no row
     */
    @Nullable
    UnseenChanges written(BrokerWrite write, long timeMillis) {
        String broker = write.rows().broker();
        Slot slot = Objects.requireNonNull(slots.get(broker), broker);
        Claim claim = slot.claim;
        if (write.token() != claim.token() || write.sequence() <= claim.sequence()) {
            throw new IllegalStateException(
                    "a fenced write was applied: broker=%s token=%s sequence=%s, the claim has token=%s sequence=%s"
                            .formatted(broker, write.token(), write.sequence(), claim.token(), claim.sequence()));
        }
        // No watch can have returned such a revision, so it dates from before a restore.
        boolean seenIsInvalid = write.seen() >= revision;
        boolean behind = seenIsInvalid || write.seen() < claim.overflow();
        Claim.Progress before = claim.progress();
        Claim.Progress progress = write.hasMark() && !behind
                ? new Claim.Progress(write.mark(), claim.claimant().epoch(), write.logPosition(), write.skipped())
                : new Claim.Progress(
                        before.mark(),
                        before.markEpoch(),
                        Math.max(before.logPosition(), write.logPosition()),
                        before.skipped());
        if (!seenIsInvalid) {
            slot.unseen = slot.unseen.above(write.seen());
        }
        // A write that is behind changes no row, so the stored lineage still describes the positions. A writer that
        // sends no lineage does not maintain it, so its writes always clear it.
        String lineage = behind && write.hasLineage() ? claim.lineage() : write.lineage();
        publish(
                slot,
                new Claim(
                        broker,
                        claim.token(),
                        claim.claimant(),
                        write.sequence(),
                        timeMillis,
                        progress,
                        slot.unseen.size(),
                        behind ? claim.overflow() : 0,
                        lineage,
                        claim.notice(),
                        write.observing()));
        observer.claimChanged(broker);
        return behind ? null : slot.unseen;
    }

    /** Publishes a slot's claim with these values and the current number of unseen changes. */
    private void update(Slot slot, long overflow, @Nullable StoredNotice notice) {
        Claim claim = slot.claim;
        publish(
                slot,
                new Claim(
                        claim.broker(),
                        claim.token(),
                        claim.claimant(),
                        claim.sequence(),
                        claim.activeMillis(),
                        claim.progress(),
                        slot.unseen.size(),
                        overflow,
                        claim.lineage(),
                        notice,
                        claim.observing()));
    }

    private void publish(Slot slot, Claim claim) {
        hash -= slot.hash;
        heapBytes -= slot.heapBytes;
        unseenCount += slot.unseen.size() - slot.unseenCount;
        slot.unseenCount = slot.unseen.size();
        slot.claim = claim;
        slot.hash = TableHash.claimHash(claim) + slot.unseen.hash();
        StoredNotice notice = claim.notice();
        slot.heapBytes = slot.unseen.heapBytes()
                + CLAIM_HEAP_BYTES
                + claim.broker().length()
                + claim.claimant().owner().length()
                + claim.lineage().length()
                + (notice == null
                        ? 0
                        : NOTICE_HEAP_BYTES
                                + notice.kind().length()
                                + notice.text().length());
        hash += slot.hash;
        heapBytes += slot.heapBytes;
    }
}
