package io.tidemark.table;

import io.tidemark.core.offset.RowKey;
import java.util.ArrayList;
import java.util.List;

/**
 * A copy of a view's rows in a few primitive arrays, numbered from 0 in no particular order. Immutable.
 *
 * <p>While a view is in use, the table copies every row that it changes, and under load that is nearly every row. Those
 * copies are most of the garbage collector's work. A slow reader therefore packs the rows, and releases the view at once.
 */
public final class PackedRows {

    private static final int PART_BITS = 8;
    private static final int PART_ROWS = 1 << PART_BITS;

    private final List<Part> parts = new ArrayList<>();
    private int size;

    /** The rows of the next part. */
    private final String[] keys = new String[PART_ROWS];

    private final OffsetRow[] rows = new OffsetRow[PART_ROWS];

    private PackedRows() {}

    /** Copies all rows of a view. */
    public static PackedRows of(FrozenOffsets view) {
        PackedRows packed = new PackedRows();
        view.forEachRow(packed::add);
        packed.addPart(packed.size % PART_ROWS);
        return packed;
    }

    private void add(String key, OffsetRow row) {
        keys[size % PART_ROWS] = key;
        rows[size % PART_ROWS] = row;
        if (++size % PART_ROWS == 0) {
            addPart(PART_ROWS);
        }
    }

    private void addPart(int count) {
        parts.add(new Part(keys.clone(), rows, count));
    }

    /** Returns the number of rows. */
    public int size() {
        return size;
    }

    /** Returns the {@linkplain RowKey key} of row {@code r}. */
    public String key(int r) {
        return parts.get(r >>> PART_BITS).keys[r % PART_ROWS];
    }

    public OffsetRow row(int r) {
        Part part = parts.get(r >>> PART_BITS);
        int from = part.starts[r % PART_ROWS];
        return new PackedRow(part, from, part.starts[r % PART_ROWS + 1] - from, part.committed[r % PART_ROWS]);
    }

    /** Consecutive rows. Their positions are numbered across the part. */
    private static final class Part {

        final String[] keys;
        final int[] starts;
        final int[] committed;
        final char[] queueIds;
        final long[] words;
        final int[] moved;

        Part(String[] keys, OffsetRow[] rows, int count) {
            this.keys = keys;
            starts = new int[count + 1];
            committed = new int[count];
            for (int r = 0; r < count; r++) {
                starts[r + 1] = starts[r] + rows[r].size();
                committed[r] = (int) rows[r].committedSeconds();
            }
            queueIds = new char[starts[count]];
            words = new long[starts[count]];
            moved = new int[starts[count]];
            for (int r = 0; r < count; r++) {
                copy(rows[r], starts[r], starts[r + 1] - starts[r]);
            }
        }

        private void copy(OffsetRow row, int to, int size) {
            for (int i = 0; i < size; i++) {
                queueIds[to + i] = (char) row.queueId(i);
                words[to + i] = StoredRow.word(row.offset(i), row.held(i));
                moved[to + i] = (int) row.movedSeconds(i);
            }
        }
    }

    private record PackedRow(Part part, int from, int size, int committed) implements OffsetRow {

        @Override
        public int queueId(int i) {
            return part.queueIds[from + i];
        }

        @Override
        public long offset(int i) {
            return part.words[from + i] & Long.MAX_VALUE;
        }

        @Override
        public boolean held(int i) {
            return StoredRow.isHeld(part.words[from + i]);
        }

        @Override
        public long movedSeconds(int i) {
            return Integer.toUnsignedLong(part.moved[from + i]);
        }

        @Override
        public long committedSeconds() {
            return Integer.toUnsignedLong(committed);
        }
    }
}
