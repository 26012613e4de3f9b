package io.tidemark.core.offset;

/**
 * A frozen view over the segments that the table had when it was frozen. The writer never modifies these segments
 * again.
 */
final class FrozenSegments implements FrozenOffsets {

    private final TableSummary summary;
    private final Segment[] segments;

    FrozenSegments(TableSummary summary, Segment[] segments) {
        this.summary = summary;
        this.segments = segments;
    }

    @Override
    public TableSummary summary() {
        return summary;
    }

    @Override
    public <E extends Exception> void forEachRow(RowVisitor<E> visitor) throws E {
        for (Segment segment : segments) {
            segment.forEachRow(visitor);
        }
    }

    @Override
    public void forEachRowAfter(String after, RowTaker taker) {
        boolean fromFirst = after.isEmpty();
        long hash = fromFirst ? 0 : TableHash.rowHash(after);
        for (int at = RowDirectory.segmentOf(hash); at < segments.length; at++) {
            for (Row row : segments[at].inOrder()) {
                if ((fromFirst || row.isAfter(hash, after)) && !taker.take(row.key(), row)) {
                    return;
                }
            }
        }
    }
}
