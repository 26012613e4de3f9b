package io.tidemark.table;

import io.tidemark.core.offset.RowKey;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * A frozen view over the segments that the table had when it was frozen. The writer never modifies these segments
 * again, and modifies their rows only after {@link #release}.
 */
final class FrozenSegments implements FrozenOffsets {

    private final TableSummary summary;
    private final Segment[] segments;
    private final AtomicBoolean inUse;
    private final List<FrozenClaim> claims;
    private final BookmarkDirectory bookmarks;
    private final GroupClaimDirectory.Frozen groupClaims;

    FrozenSegments(
            TableSummary summary,
            RowDirectory.Frozen rows,
            List<FrozenClaim> claims,
            BookmarkDirectory bookmarks,
            GroupClaimDirectory.Frozen groupClaims) {
        this.claims = claims;
        this.summary = summary;
        this.segments = rows.segments();
        this.inUse = rows.inUse();
        this.bookmarks = bookmarks;
        this.groupClaims = groupClaims;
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
        scan(segments, key -> true, after, taker);
    }

    @Override
    public void forEachRowOfBrokerAfter(String broker, String after, RowTaker taker) {
        // The suffix rules out most rows without a search for the separators.
        scan(segments, key -> key.endsWith(broker) && RowKey.isOfBroker(key, broker), after, taker);
    }

    @Override
    public List<FrozenClaim> claims() {
        return claims.stream()
                .sorted(Comparator.comparing(frozen -> frozen.claim().broker()))
                .toList();
    }

    @Override
    public List<GroupClaim> groupClaims() {
        return groupClaims.list();
    }

    @Override
    public List<StoredBookmark> bookmarks() {
        return bookmarks.list();
    }

    @Override
    public <E extends Exception> void forEachBookmarkedRow(String name, RowVisitor<E> visitor) throws E {
        BookmarkedRows rows = bookmarks.find(name);
        if (rows != null) {
            rows.forEachRow(visitor);
        }
    }

    @Override
    public void forEachBookmarkedRowAfter(String name, String after, RowTaker taker) {
        BookmarkedRows rows = bookmarks.find(name);
        if (rows != null) {
            rows.forEachRowAfter(after, taker);
        }
    }

    @Override
    public void release() {
        inUse.set(false);
    }

    /** Visits the wanted rows of frozen segments like {@link #forEachRowAfter}. */
    static void scan(Segment[] segments, Predicate<String> wanted, String after, RowTaker taker) {
        boolean fromFirst = after.isEmpty();
        long hash = fromFirst ? 0 : TableHash.rowHash(after);
        for (int at = RowDirectory.segmentOf(hash); at < segments.length; at++) {
            for (StoredRow row : segments[at].inOrder(wanted)) {
                if ((fromFirst || row.isAfter(hash, after)) && !taker.take(row.key(), row)) {
                    return;
                }
            }
        }
    }
}
