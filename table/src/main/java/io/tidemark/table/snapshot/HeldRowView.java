package io.tidemark.table.snapshot;

import io.tidemark.table.OffsetRow;
import java.util.stream.IntStream;

/** A view of a row that contains only its held positions. */
final class HeldRowView implements OffsetRow {

    private final OffsetRow row;

    /** Indexes of the held positions in {@link #row}. */
    private final int[] places;

    private HeldRowView(OffsetRow row, int[] places) {
        this.row = row;
        this.places = places;
    }

    /** Returns whether the row has a held position, which is rare. */
    static boolean isAnyOf(OffsetRow row) {
        for (int i = 0; i < row.size(); i++) {
            if (row.held(i)) {
                return true;
            }
        }
        return false;
    }

    /** Returns a view of the row's held positions, which may be empty. */
    static HeldRowView of(OffsetRow row) {
        return new HeldRowView(
                row, IntStream.range(0, row.size()).filter(row::held).toArray());
    }

    @Override
    public int size() {
        return places.length;
    }

    @Override
    public int queueId(int i) {
        return row.queueId(places[i]);
    }

    @Override
    public long offset(int i) {
        return row.offset(places[i]);
    }

    @Override
    public boolean held(int i) {
        return true;
    }
}
