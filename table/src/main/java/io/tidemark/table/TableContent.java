package io.tidemark.table;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a table, and the view that readers get of them. {@link OffsetTable} does the locking; only
 * {@link #summary} may be called without its lock.
 */
final class TableContent implements OffsetView {

    private final RowDirectory rows = new RowDirectory();
    private final ClaimDirectory claims = new ClaimDirectory();
    private final GroupClaimDirectory groupClaims = new GroupClaimDirectory();
    private final UnfollowedResets resets = new UnfollowedResets();
    private BookmarkDirectory bookmarks = BookmarkDirectory.EMPTY;

    /** Written after each entry is applied, so it never reflects a partly applied entry. */
    private volatile TableSummary summary = TableSummary.EMPTY;

    RowDirectory rows() {
        return rows;
    }

    ClaimDirectory claims() {
        return claims;
    }

    GroupClaimDirectory groupClaims() {
        return groupClaims;
    }

    UnfollowedResets resets() {
        return resets;
    }

    void addBookmark(StoredBookmark bookmark, RowDirectory bookmarked) {
        // A table with a bookmark can be saved only at this level.
        rows.raiseFormatLevel(FormatLevel.HISTORY);
        bookmarks = bookmarks.with(new BookmarkedRows(bookmark, bookmarked));
    }

    void removeBookmark(String name) {
        bookmarks = bookmarks.without(name);
    }

    void putGroupClaim(GroupClaim claim) {
        // A table with a group claim can be saved only at this level.
        rows.raiseFormatLevel(FormatLevel.HISTORY);
        groupClaims.put(claim);
    }

    /** Publishes the summary of the current content. */
    void summarize(long index, long term, long timeMillis, long commands) {
        long hash = rows.hash() + claims.hash() + bookmarks.hash() + groupClaims.hash();
        summary = new TableSummary(index, term, timeMillis, commands, rows.positions(), hash, rows.formatLevel());
    }

    /** Returns the estimated heap usage, in bytes. */
    long heapBytes() {
        return rows.heapBytes() + claims.heapBytes() + bookmarks.heapBytes() + groupClaims.heapBytes();
    }

    FrozenOffsets freeze() {
        return new FrozenSegments(summary, rows.freeze(), claims.freeze(), bookmarks, groupClaims.freeze());
    }

    @Override
    public TableSummary summary() {
        return summary;
    }

    @Override
    public long offset(PositionKey key) {
        return rows.offset(key);
    }

    @Override
    public boolean held(PositionKey key) {
        return rows.held(key);
    }

    @Override
    public long resetRevision(PositionKey key) {
        return Math.max(resets.revision(key.row(), key.queueId()), rows.held(key) ? UnfollowedResets.EARLIEST : 0);
    }

    @Override
    public boolean recordsResets() {
        return !resets.isEmpty();
    }

    @Override
    public long movedSeconds(PositionKey key) {
        StoredRow row = rows.find(key.row());
        int at = row == null ? -1 : row.find(key.queueId());
        return row == null || at < 0 ? 0 : row.movedSeconds(at);
    }

    @Override
    public long positionsIn(RowSelection selection) {
        return rows.positionsIn(selection);
    }

    @Override
    public long heapBytesOf(RowSelection selection) {
        return rows.heapBytesOf(selection);
    }

    @Override
    public long heapBytesOfAllRows() {
        return rows.heapBytes();
    }

    @Override
    public @Nullable Claim claimOrRemainder(String broker) {
        return claims.claimOrRemainder(broker);
    }

    @Override
    public @Nullable Claim claim(String broker) {
        return claims.claim(broker);
    }

    @Override
    public int claimCount() {
        return claims.claimCount();
    }

    @Override
    public BrokerRows row(String key) {
        StoredRow row = rows.find(key);
        BrokerRows.Builder found = new BrokerRows.Builder(RowKey.broker(key));
        return (row == null ? found : found.addWholeRow(key, row)).build();
    }

    @Override
    public @Nullable BrokerRows wholeRows(String broker, List<String> keys, int positionsMax) {
        BrokerRows.Builder found = new BrokerRows.Builder(broker, keys.size(), keys.size());
        for (String key : keys) {
            if (found.addWholeRow(key, rows.find(key)).positions() > positionsMax) {
                return null;
            }
        }
        return found.build();
    }

    @Override
    public BitSet newPositions(BrokerRows listed) {
        return rows.missing(listed);
    }

    @Override
    public BrokerChanges changes(String broker, long since) {
        return claims.changes(broker, since, summary.index(), rows);
    }

    @Override
    public List<StoredBookmark> bookmarks() {
        return bookmarks.list();
    }

    @Override
    public @Nullable StoredBookmark bookmark(String name) {
        BookmarkedRows found = bookmarks.find(name);
        return found == null ? null : found.bookmark();
    }

    @Override
    public @Nullable GroupClaim groupClaim(String group, String scope) {
        return groupClaims.find(group, scope);
    }

    @Override
    public int groupClaimCount() {
        return groupClaims.count();
    }

    @Override
    public int groupClaimCount(String group) {
        return groupClaims.count(group);
    }
}
