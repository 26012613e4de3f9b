package io.tidemark.core.offset;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * All claims of a table, with their unseen changes. {@link OffsetTable} does the locking; only {@link #list} may be
 * called without its lock.
 */
final class ClaimDirectory implements ClaimView {

    /** Estimated size of a claim, excluding its names and unseen changes. */
    private static final int CLAIM_HEAP_BYTES = 448;

    private final Map<String, Slot> slots = new ConcurrentHashMap<>();

    /** The claims for which the current entry has recorded a change. */
    private final List<Slot> recorded = new ArrayList<>();

    private long revision;
    private long hash;
    private long heapBytes;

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

        /** The revision of the last entry that added this slot to {@code recorded}. */
        long recordedAt;

        Slot(Claim claim) {
            this.claim = claim;
        }
    }

    @Override
    public @Nullable Claim claim(String broker) {
        Slot slot = slots.get(broker);
        return slot == null ? null : slot.claim;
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
                .sorted(Comparator.comparing(Claim::broker))
                .toList();
    }

    /** Returns an immutable copy of all claims, in no particular order. The unseen changes are copied on write. */
    List<FrozenClaim> freeze() {
        List<FrozenClaim> frozen = new ArrayList<>(slots.size());
        slots.values().forEach(slot -> frozen.add(new FrozenClaim(slot.claim, slot.unseen.freeze())));
        return frozen;
    }

    /** Returns the current content in {@code table} of a broker's unseen changes above a revision. */
    BrokerChanges changes(String broker, long since, RowDirectory table) {
        Slot slot = slots.get(broker);
        if (slot == null || since < slot.claim.overflow()) {
            return new BrokerChanges(BrokerRows.none(broker), slot != null);
        }
        return slot.unseen.contentAbove(since, broker, table);
    }

    void beginChange(long index) {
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
        if (slot != null) {
            if (slot.recordedAt != revision) {
                slot.recordedAt = revision;
                slot.unseen = slot.unseen.writable();
                recorded.add(slot);
            }
            slot.unseen.record(row, queueId, revision);
        }
    }

    /**
     * Completes the claims for which the entry recorded changes. Overflow is decided only here: within an entry, the
     * count can rise and fall in an order that differs between replicas.
     */
    void endChange() {
        for (Slot slot : recorded) {
            Claim claim = slot.claim;
            long overflow = claim.overflow();
            if (slot.unseen.size() > Claim.UNSEEN_CHANGES_MAX) {
                slot.unseen = new UnseenChanges();
                overflow = revision;
            }
            update(slot, claim.sequence(), claim.activeMillis(), claim.progress(), overflow);
        }
    }

    /** Passes on the name of each broker for which the last entry recorded a change. */
    void forEachRecorded(Consumer<String> broker) {
        for (Slot slot : recorded) {
            broker.accept(slot.claim.broker());
        }
    }

    /** Creates a claim whose token is the current entry's revision. It inherits from the broker's previous claim. */
    void put(String broker, Claimant claimant, long timeMillis) {
        Claim before = claim(broker);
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
                        before.overflow());
        publish(slots.computeIfAbsent(broker, name -> new Slot(claim)), claim);
    }

    /** Adds a claim from a file. The caller has validated the claim and its changes. */
    void load(Claim claim, List<UnseenChange> changes) {
        Slot slot = new Slot(claim);
        changes.forEach(change -> slot.unseen.record(change.row(), change.queueId(), change.revision()));
        slots.put(claim.broker(), slot);
        update(slot, claim.sequence(), claim.activeMillis(), claim.progress(), claim.overflow());
    }

    /** Removes a claim, and returns whether it existed. */
    boolean remove(String broker) {
        Slot slot = slots.remove(broker);
        if (slot != null) {
            hash -= slot.hash;
            heapBytes -= slot.heapBytes;
        }
        return slot != null;
    }

    /**
     * Updates a claim for a write that it permits.
     *
     * @return the changes that the write has not seen, or null if it has not seen an overflow and must change no row
     */
    @Nullable
    UnseenChanges written(BrokerWrite write, long timeMillis) {
        String broker = write.rows().broker();
        Slot slot = Objects.requireNonNull(slots.get(broker), broker);
        Claim claim = slot.claim;
        boolean behind = write.seen() < claim.overflow();
        Claim.Progress before = claim.progress();
        Claim.Progress progress = write.hasMark() && !behind
                ? new Claim.Progress(write.mark(), claim.claimant().epoch(), write.logPosition(), write.skipped())
                : new Claim.Progress(
                        before.mark(),
                        before.markEpoch(),
                        Math.max(before.logPosition(), write.logPosition()),
                        before.skipped());
        slot.unseen = slot.unseen.above(write.seen());
        update(slot, write.sequence(), timeMillis, progress, behind ? claim.overflow() : 0);
        return behind ? null : slot.unseen;
    }

    private void update(Slot slot, long sequence, long activeMillis, Claim.Progress progress, long overflow) {
        Claim claim = slot.claim;
        publish(
                slot,
                new Claim(
                        claim.broker(),
                        claim.token(),
                        claim.claimant(),
                        sequence,
                        activeMillis,
                        progress,
                        slot.unseen.size(),
                        overflow));
    }

    private void publish(Slot slot, Claim claim) {
        hash -= slot.hash;
        heapBytes -= slot.heapBytes;
        slot.claim = claim;
        slot.hash = TableHash.claimHash(claim) + slot.unseen.hash();
        slot.heapBytes = slot.unseen.heapBytes()
                + CLAIM_HEAP_BYTES
                + claim.broker().length()
                + claim.claimant().owner().length();
        hash += slot.hash;
        heapBytes += slot.heapBytes;
    }
}
