package io.tidemark.table;

/**
 * A bookmark with its rows. Immutable. The rows are shared with the table until the table's writer copies them. Their
 * held flags and times are not part of the bookmark, and are hidden from readers.
 */
final class BookmarkedRows {

    /** Estimated size of a bookmark without its rows: the segment array and the longest texts. */
    private static final int BOOKMARK_HEAP_BYTES = 8_192;

    /** Estimated size of a segment that holds few rows. */
    private static final int SEGMENT_HEAP_BYTES = 96;

    private final StoredBookmark bookmark;
    private final Segment[] segments;
    private final long hash;
    private final long heapBytes;

    /** Freezes {@code rows}, which must be the bookmark's rows. */
    BookmarkedRows(StoredBookmark bookmark, RowDirectory rows) {
        this.bookmark = bookmark;
        this.segments = rows.freeze().segments();
        this.hash = TableHash.bookmarkHash(bookmark, rows.held() == 0 ? rows.hash() : hashRows());
        // Counts shared rows in full: they diverge as consumers commit, and a loaded table shares none.
        this.heapBytes = BOOKMARK_HEAP_BYTES
                + rows.heapBytes()
                + SEGMENT_HEAP_BYTES * Math.min(segments.length, bookmark.positions());
    }

    StoredBookmark bookmark() {
        return bookmark;
    }

    /** Returns the contribution to the {@linkplain TableHash table hash}. */
    long hash() {
        return hash;
    }

    long heapBytes() {
        return heapBytes;
    }

    /** Visits the rows like {@link FrozenOffsets#forEachRowAfter}. */
    void forEachRowAfter(String after, FrozenOffsets.RowTaker taker) {
        FrozenSegments.scan(segments, key -> true, after, (key, row) -> taker.take(key, new OffsetsOnly(row)));
    }

    /** Visits the rows like {@link FrozenOffsets#forEachRow}. */
    <E extends Exception> void forEachRow(FrozenOffsets.RowVisitor<E> visitor) throws E {
        for (Segment segment : segments) {
            segment.<E>forEachRow((key, row) -> visitor.row(key, new OffsetsOnly(row)));
        }
    }

    private long hashRows() {
        long[] sum = {0};
        this.<RuntimeException>forEachRow((key, row) -> sum[0] += TableHash.positionsHash(key, row));
        return sum[0];
    }

    private record OffsetsOnly(OffsetRow row) implements OffsetRow {

        @Override
        public int size() {
            return row.size();
        }

        @Override
        public int queueId(int i) {
            return row.queueId(i);
        }

        @Override
        public long offset(int i) {
            return row.offset(i);
        }

        @Override
        public boolean held(int i) {
            return false;
        }
    }
}
