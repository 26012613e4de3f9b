package io.tidemark.table;

import io.tidemark.core.offset.RowKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One hash table of rows. Each segment grows independently, so a resize never rehashes the whole offset table. Only the
 * table's writer modifies a segment, and only while the segment belongs to the current generation (see
 * {@link RowDirectory}). An older segment must stay unchanged, because a frozen view might be reading it.
 */
final class Segment {

    /** The shared empty segment. Its generation is never current, so it is always copied before a write. */
    static final Segment EMPTY = new Segment(-1, new StoredRow[1], new byte[1], new BitSet(), 0);

    /**
     * Number of slots whose rows a scan prefetches before visiting them. Rows are scattered over the heap, and a
     * visitor does too much work per row for the CPU to load the next row ahead. Touching several rows first overlaps
     * their cache misses.
     */
    private static final int SLOTS_AHEAD = 16;

    private final int generation;

    /** Open addressing with linear probing. Invariant: the length is a power of two, and at least one slot is null. */
    private @Nullable StoredRow[] slots;

    /** The {@link #tag} of each slot's row, or 0 for a free slot. A search then loads almost no row but the wanted one. */
    private byte[] tags;

    /** Slots whose rows were created or copied in this generation. No frozen view has them. */
    private BitSet fresh = new BitSet();

    /** Slots whose rows no frozen view has, except perhaps the latest. Invariant: includes {@link #fresh}. */
    private BitSet own;

    private int rows;

    private Segment(int generation, @Nullable StoredRow[] slots, byte[] tags, BitSet own, int rows) {
        this.generation = generation;
        this.slots = slots;
        this.tags = tags;
        this.own = own;
        this.rows = rows;
    }

    /**
     * Returns a copy for a later generation, which shares all rows with this segment.
     *
     * @param pinned whether a view other than the latest may have the rows
     */
    Segment copy(int laterGeneration, boolean pinned) {
        return new Segment(
                laterGeneration, slots.clone(), tags.clone(), pinned ? new BitSet() : (BitSet) own.clone(), rows);
    }

    int generation() {
        return generation;
    }

    /** Returns the row with this key, or null. */
    @Nullable
    StoredRow find(String key, long hash) {
        return slots[slotOf(key, hash)];
    }

    /** Returns the row that most likely has this hash, or null. Loads no row. */
    @Nullable
    StoredRow likely(long hash) {
        return slots[candidate(SlotHash.slot(hash, tags.length - 1), tag(hash))];
    }

    /**
     * Returns a row for the key that no frozen view can read, creating or copying it if necessary.
     *
     * @param latestInUse whether the latest frozen view may still be read
     */
    StoredRow writable(String key, long hash, boolean latestInUse) {
        int slot = slotOf(key, hash);
        StoredRow row = slots[slot];
        if (row == null) {
            return add(new StoredRow(key, hash), slot);
        }
        if (!(latestInUse ? fresh : own).get(slot)) {
            row = row.copy();
            slots[slot] = row;
            fresh.set(slot);
            own.set(slot);
        }
        return row;
    }

    /** Grows the slot array, if necessary, so that this many rows fit. */
    void reserve(int expectedRows) {
        int length = slots.length;
        while (expectedRows * 4L > length * 3L) {
            length *= 2;
        }
        if (length > slots.length) {
            rebuild(length, Set.of());
        }
    }

    /** Adds a new row, unless one with its key exists. */
    boolean addIfAbsent(StoredRow row) {
        int slot = slotOf(row.key(), row.hash());
        boolean absent = slots[slot] == null;
        if (absent) {
            add(row, slot);
        }
        return absent;
    }

    /** Adds a row that another segment has, and whose key this segment lacks. The row is copied before a write. */
    void share(StoredRow row) {
        add(row, slotOf(row.key(), row.hash()));
        int slot = slotOf(row.key(), row.hash());
        fresh.clear(slot);
        own.clear(slot);
    }

    /** Resets the moved times of all rows to unknown. */
    void clearMovedTimes() {
        for (StoredRow row : slots) {
            if (row != null && row.hasMovedTimes()) {
                writable(row.key(), row.hash(), true).clearMovedTimes();
            }
        }
    }

    /** Returns the rows that match a selection. */
    boolean hasRowOf(String broker) {
        return Arrays.stream(slots).anyMatch(row -> row != null && RowKey.isOfBroker(row.key(), broker));
    }

    List<StoredRow> select(RowSelection selection) {
        List<StoredRow> selected = new ArrayList<>();
        for (StoredRow row : slots) {
            if (row != null && selection.matches(row.key())) {
                selected.add(row);
            }
        }
        return selected;
    }

    <E extends Exception> void forEachRow(FrozenOffsets.RowVisitor<E> visitor) throws E {
        for (int from = 0; from < slots.length; from += SLOTS_AHEAD) {
            int to = Math.min(from + SLOTS_AHEAD, slots.length);
            for (int i = from; i < to; i++) {
                requireWhole(slots[i]);
            }
            for (int i = from; i < to; i++) {
                StoredRow row = slots[i];
                if (row != null) {
                    visitor.row(row.key(), row);
                }
            }
        }
    }

    private static void requireWhole(@Nullable StoredRow row) {
        if (row != null && !row.isWhole()) {
            throw new IllegalStateException("the table is corrupt at row=" + row.key());
        }
    }

    /** Returns the rows with a wanted key, in hash order. */
    List<StoredRow> inOrder(Predicate<String> wanted) {
        List<StoredRow> ordered = new ArrayList<>();
        for (StoredRow row : slots) {
            if (row != null && wanted.test(row.key())) {
                ordered.add(row);
            }
        }
        ordered.sort(StoredRow.ORDER);
        return ordered;
    }

    /** Removes rows. The remaining rows are reinserted, because an emptied slot would break linear probing. */
    void remove(Collection<StoredRow> gone) {
        rows -= gone.size();
        rebuild(slots.length, gone);
    }

    private StoredRow add(StoredRow row, int freeSlot) {
        int slot = freeSlot;
        if ((rows + 1) * 4L > slots.length * 3L) {
            rebuild(2 * slots.length, Set.of());
            slot = slotOf(row.key(), row.hash());
        }
        slots[slot] = row;
        tags[slot] = tag(row.hash());
        fresh.set(slot);
        own.set(slot);
        rows++;
        return row;
    }

    /** Rehashes all rows except {@code gone} into a new slot array. */
    private void rebuild(int length, Collection<StoredRow> gone) {
        @Nullable StoredRow[] before = slots;
        BitSet freshBefore = fresh;
        BitSet ownBefore = own;
        slots = new StoredRow[length];
        tags = new byte[length];
        fresh = new BitSet(length);
        own = new BitSet(length);
        for (int i = 0; i < before.length; i++) {
            StoredRow row = before[i];
            if (row != null && !gone.contains(row)) {
                int slot = slotOf(row.key(), row.hash());
                slots[slot] = row;
                tags[slot] = tag(row.hash());
                fresh.set(slot, freshBefore.get(i));
                own.set(slot, ownBefore.get(i));
            }
        }
    }

    /** Returns the slot that holds the key, or the free slot where it would be inserted. */
    private int slotOf(String key, long hash) {
        int mask = slots.length - 1;
        byte tag = tag(hash);
        int slot = candidate(SlotHash.slot(hash, mask), tag);
        for (StoredRow row = slots[slot];
                row != null && !(row.hash() == hash && row.key().equals(key));
                row = slots[slot]) {
            slot = candidate((slot + 1) & mask, tag);
        }
        return slot;
    }

    /** Returns the first slot from this one on that is free or has the tag. */
    private int candidate(int first, byte tag) {
        int slot = first;
        while (tags[slot] != 0 && tags[slot] != tag) {
            slot = (slot + 1) & (tags.length - 1);
        }
        return slot;
    }

    /** Returns a few bits of a hash, never 0. */
    private static byte tag(long hash) {
        return (byte) (hash | 1);
    }
}
