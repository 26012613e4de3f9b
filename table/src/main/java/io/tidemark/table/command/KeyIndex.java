package io.tidemark.table.command;

import io.tidemark.table.SlotHash;
import java.util.Arrays;

/** A primitive hash map that numbers distinct keys from 0, in insertion order. Not thread-safe. */
final class KeyIndex {

    static final int INITIAL_CAPACITY = 64;

    /** Keys, indexed by number. */
    private long[] keys = new long[INITIAL_CAPACITY];

    /**
     * Hash slots, each holding a key's number plus one, or 0 if free. Invariant: the length is a power of two and at
     * least twice that of {@link #keys}.
     */
    private int[] slots = new int[2 * INITIAL_CAPACITY];

    private int size;

    int size() {
        return size;
    }

    long key(int number) {
        return keys[number];
    }

    /** Returns the key's number. A new key is added and gets the next number. */
    int numberOf(long key) {
        int slot = slotOf(key);
        if (slots[slot] != 0) {
            return slots[slot] - 1;
        }
        if (size == keys.length) {
            grow();
            slot = slotOf(key);
        }
        keys[size] = key;
        slots[slot] = ++size;
        return size - 1;
    }

    private void grow() {
        keys = Arrays.copyOf(keys, 2 * size);
        slots = new int[4 * size];
        for (int number = 0; number < size; number++) {
            slots[slotOf(keys[number])] = number + 1;
        }
    }

    /** Returns the slot that holds the key's number, or the free slot where it would be inserted. */
    private int slotOf(long key) {
        int mask = slots.length - 1;
        int slot = SlotHash.slot(key, mask);
        while (slots[slot] != 0 && keys[slots[slot] - 1] != key) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }
}
