package io.tidemark.core.offset;

import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A row as the table stores it: offsets in the order of their queue ids, in one primitive array. Only the table's
 * writer changes it, and only while its segment calls it its own; afterwards a frozen view may be reading it.
 *
 * <p>A position is stored as a <i>word</i>: its offset, with the sign bit set while a reset holds it. So being held
 * takes no room and is copied and hashed with the offset.
 */
final class Row implements OffsetRow {

    /** By hash, as an unsigned number, and by key where two hashes are equal. */
    static final Comparator<Row> ORDER =
            ((Comparator<Row>) (one, other) -> Long.compareUnsigned(one.hash, other.hash)).thenComparing(Row::key);

    private static final long HELD = Long.MIN_VALUE;

    /** Up to so many positions a row has no room to spare: most rows stop growing within their first second. */
    private static final int EXACT_MAX = 8;

    private static final long[] NO_WORDS = {};

    private final String key;
    private final long hash;

    /**
     * The positions. Invariant: an array of up to {@link #EXACT_MAX} words is full. A longer one may have room to spare, and its
     * last word is the number of positions: a field for it would make every row 8 bytes larger.
     */
    private long[] words;

    /**
     * The queue ids, ascending; null when they are exactly 0 to size - 1, as nearly all rows are. Invariant: as long as
     * {@code words} when not null, so a row costs what it carries and not what its greatest id is.
     */
    private char @Nullable [] queueIds;

    /** Of {@link #movedSeconds}; unsigned, which is enough until 2106. */
    private int moved;

    /** Of {@link #committedSeconds}, likewise. */
    private int committed;

    /** An empty row, for a first position that follows at once. */
    Row(String key, long hash) {
        this.key = key;
        this.hash = hash;
        this.words = NO_WORDS;
    }

    private Row(Row original) {
        char[] ids = original.queueIds;
        key = original.key;
        hash = original.hash;
        words = original.words.clone();
        queueIds = ids == null ? null : ids.clone();
        moved = original.moved;
        committed = original.committed;
    }

    /** The same row to be changed. */
    Row copy() {
        return new Row(this);
    }

    /**
     * Whether it has a key and a first position, as every row of a table. It looks at all that the row is made of, so that
     * all of it comes from memory ({@link Segment#forEachRow}).
     */
    boolean isWhole() {
        int size = size();
        return !key.isEmpty() && size > 0 && size <= words.length;
    }

    String key() {
        return key;
    }

    /** {@link TableHash#rowHash} of the key. */
    long hash() {
        return hash;
    }

    /** Whether it stands behind the row with this hash and key in {@link #ORDER}. */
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
    public long movedSeconds() {
        return Integer.toUnsignedLong(moved);
    }

    @Override
    public long committedSeconds() {
        return Integer.toUnsignedLong(committed);
    }

    /** How a position is stored. */
    static long word(long offset, boolean held) {
        return held ? offset | HELD : offset;
    }

    static boolean isHeld(long word) {
        return word < 0;
    }

    long word(int at) {
        return words[at];
    }

    /** Where the queue id stands, or, negative, the complement of where it belongs. */
    int find(int queueId) {
        char[] ids = queueIds;
        int size = size();
        if (ids == null) {
            return queueId < size ? queueId : ~size;
        }
        return Arrays.binarySearch(ids, 0, size, (char) queueId);
    }

    /** @param seconds since 1970, unsigned */
    void set(int at, long word, int seconds) {
        if (offset(at) != (word & ~HELD)) {
            moved = seconds;
        }
        committed = seconds;
        words[at] = word;
    }

    /** Lets a position go that a reset holds. */
    void release(int at) {
        words[at] &= ~HELD;
    }

    /** Adds a position of a new queue, at a time as above. */
    void insert(int at, int queueId, long word, int seconds) {
        moved = seconds;
        committed = seconds;
        int size = size();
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
        }
        System.arraycopy(words, at, words, at + 1, size - at);
        words[at] = word;
        if (ids != null) {
            System.arraycopy(ids, at, ids, at + 1, size - at);
            ids[at] = (char) queueId;
        }
        if (words.length > EXACT_MAX) {
            words[words.length - 1] = size + 1L;
        }
        queueIds = ids == null || ids[size] == size ? null : ids;
    }
}
