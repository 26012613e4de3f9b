package io.tidemark.table;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a row: one primitive array of offsets, sorted by queue id. Rows are copy-on-write: the
 * table's writer modifies a row only if no frozen view can be reading it. {@link RowDirectory} tracks which rows are
 * safe to modify.
 *
 * <p>Each position is stored as a <i>word</i>: the offset, with the sign bit set if the position is held. The held flag
 * therefore needs no extra memory and is copied and hashed with the offset.
 */
final class StoredRow implements OffsetRow {

    /** Orders rows by unsigned hash, then by key. */
    static final Comparator<StoredRow> ORDER = ((Comparator<StoredRow>)
                    (one, other) -> Long.compareUnsigned(one.hash, other.hash))
            .thenComparing(StoredRow::key);

    private static final long HELD = Long.MIN_VALUE;

    /** Rows with up to this many positions have no spare capacity, because most rows stop growing within a second. */
    private static final int EXACT_MAX = 8;

    private static final long[] NO_WORDS = {};

    private final String key;
    private final long hash;

    /**
     * One word per position. Invariant: an array of up to {@link #EXACT_MAX} words has no spare capacity, so its length
     * is the position count. A longer array can have spare capacity, and its last word holds the position count. The
     * count is stored this way because a separate size field would add 8 bytes to every row.
     */
    private long[] words;

    /**
     * Queue ids in ascending order, or null if they are exactly 0 to size - 1, as in nearly all rows. Invariant: if not
     * null, same length as {@code words}. Memory use thus depends on the position count, not on the highest queue id.
     */
    private char @Nullable [] queueIds;

    /**
     * Each position's {@link #movedSeconds(int)}, or null if all are unknown. The values are unsigned, so they last until
     * the year 2106. Invariant: if not null, same length as {@code words}.
     */
    private int @Nullable [] moved;

    /** Value of {@link #committedSeconds}, also unsigned. */
    private int committed;

    /** Creates an empty row. The caller must insert the first position immediately. */
    StoredRow(String key, long hash) {
        this.key = key;
        this.hash = hash;
        this.words = NO_WORDS;
    }

    /** Creates a row with the first {@code size} offsets, at least one, for the queue ids 0 to size - 1. */
    StoredRow(String key, long hash, long[] offsets, int size) {
        this.key = key;
        this.hash = hash;
        words = new long[size <= EXACT_MAX ? size : size + 1];
        System.arraycopy(offsets, 0, words, 0, size);
        if (size > EXACT_MAX) {
            words[size] = size;
        }
    }

    private StoredRow(StoredRow original) {
        char[] ids = original.queueIds;
        int[] times = original.moved;
        key = original.key;
        hash = original.hash;
        words = original.words.clone();
        queueIds = ids == null ? null : ids.clone();
        moved = times == null ? null : times.clone();
        committed = original.committed;
    }

    /** Returns a copy that the writer may modify. */
    StoredRow copy() {
        return new StoredRow(this);
    }

    /**
     * Returns whether the row has a key and at least one position, as every stored row must. The check touches the row,
     * its key and its words, which prefetches them into the CPU cache for {@link Segment#forEachRow}.
     */
    boolean isWhole() {
        int size = size();
        return !key.isEmpty() && size > 0 && size <= words.length;
    }

    /** Reads the memory that a write to this queue needs. The result has no meaning; see {@link RowPrefetch}. */
    long touch(int queueId) {
        int last = words.length - 1;
        int at = Math.min(queueId, last);
        return key.charAt(key.length() - 1) + words[at] + words[last] + movedSeconds(at);
    }

    String key() {
        return key;
    }

    /** Returns the {@link TableHash#rowHash} of the key. */
    long hash() {
        return hash;
    }

    /** Returns whether this row sorts after the given hash and key in {@link #ORDER}. */
    boolean isAfter(long otherHash, String otherKey) {
        int order = Long.compareUnsigned(hash, otherHash);
        return order > 0 || (order == 0 && key.compareTo(otherKey) > 0);
    }

    @Override
    public int size() {
        int length = words.length;
        return length <= EXACT_MAX ? length : (int) words[length - 1];
    }

    @Override
    public int queueId(int i) {
        char[] ids = queueIds;
        return ids == null ? i : ids[i];
    }

    @Override
    public long offset(int i) {
        return words[i] & ~HELD;
    }

    @Override
    public boolean held(int i) {
        return isHeld(words[i]);
    }

    @Override
    public long movedSeconds(int i) {
        int[] times = moved;
        return times == null ? 0 : Integer.toUnsignedLong(times[i]);
    }

    @Override
    public long committedSeconds() {
        return Integer.toUnsignedLong(committed);
    }

    /** Packs an offset and its held flag into a word. */
    static long word(long offset, boolean held) {
        return held ? offset | HELD : offset;
    }

    static boolean isHeld(long word) {
        return word < 0;
    }

    long word(int at) {
        return words[at];
    }

    /**
     * Returns the index of the queue id. If the row does not have the queue id, returns the bitwise complement of the
     * index at which it would be inserted.
     */
    int find(int queueId) {
        char[] ids = queueIds;
        int size = size();
        if (ids == null) {
            return queueId < size ? queueId : ~size;
        }
        return Arrays.binarySearch(ids, 0, size, (char) queueId);
    }

    /** Returns the offset of a queue id, or {@link OffsetView#NONE}. */
    long offsetOf(int queueId) {
        int at = find(queueId);
        return at < 0 ? OffsetView.NONE : offset(at);
    }

    /** @param seconds the time of the change, in unsigned seconds since the epoch */
    void set(int at, long word, int seconds) {
        if (offset(at) != (word & ~HELD)) {
            setMoved(at, seconds);
        }
        committed = seconds;
        words[at] = word;
    }

    /** Sets when a position last moved, in unsigned seconds since the epoch; 0 means unknown. */
    void setMoved(int at, int seconds) {
        if (moved == null && seconds != 0) {
            moved = new int[words.length];
        }
        if (moved != null) {
            moved[at] = seconds;
        }
    }

    boolean hasMovedTimes() {
        return moved != null;
    }

    void clearMovedTimes() {
        moved = null;
    }

    /** Clears a position's held flag. */
    void release(int at) {
        words[at] &= ~HELD;
    }

    /** Inserts a position for a new queue id; {@code seconds} is as for {@link #set}. */
    void insert(int at, int queueId, long word, int seconds) {
        committed = seconds;
        int size = size();
        int[] times = moved;
        char[] ids = queueIds;
        if (ids == null && queueId != size) {
            ids = new char[words.length];
            for (int i = 0; i < size; i++) {
                ids[i] = (char) i;
            }
        }
        boolean full = words.length <= EXACT_MAX || size == words.length - 1;
        if (full) {
            int length = size < EXACT_MAX ? size + 1 : size + 2 + size / 8;
            words = Arrays.copyOf(words, length);
            ids = ids == null ? null : Arrays.copyOf(ids, length);
            times = times == null ? null : Arrays.copyOf(times, length);
        }
        System.arraycopy(words, at, words, at + 1, size - at);
        words[at] = word;
        if (ids != null) {
            System.arraycopy(ids, at, ids, at + 1, size - at);
            ids[at] = (char) queueId;
        }
        if (times != null) {
            System.arraycopy(times, at, times, at + 1, size - at);
        }
        moved = times;
        setMoved(at, seconds);
        if (words.length > EXACT_MAX) {
            words[words.length - 1] = size + 1L;
        }
        queueIds = ids == null || ids[size] == size ? null : ids;
    }

    /** Removes the positions at the given indexes. At least one position must remain. */
    void remove(BitSet indexes) {
        StoredRow rest = new StoredRow(key, hash);
        for (int i = indexes.nextClearBit(0); i < size(); i = indexes.nextClearBit(i + 1)) {
            rest.insert(rest.size(), queueId(i), words[i], (int) movedSeconds(i));
        }
        words = rest.words;
        queueIds = rest.queueIds;
        moved = rest.moved;
    }
}
