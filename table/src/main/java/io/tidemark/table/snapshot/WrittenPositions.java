package io.tidemark.table.snapshot;

import io.tidemark.table.FrozenClaim;
import io.tidemark.table.GroupClaim;
import io.tidemark.table.OffsetRow;
import io.tidemark.table.StoredBookmark;
import io.tidemark.table.TableHash;
import io.tidemark.table.TableSummary;

/**
 * Recomputes the count and hash of the positions, claims and bookmarks written to a file. A file whose content does not
 * match its summary must never get a trailer.
 */
final class WrittenPositions {

    private long positions;
    private long hash;

    void add(String row, OffsetRow offsets) {
        hash += TableHash.positionsHash(row, offsets);
        positions += offsets.size();
    }

    void add(FrozenClaim claim) {
        hash += claim.computeHash();
    }

    void add(StoredBookmark bookmark, WrittenPositions rows) {
        hash += TableHash.bookmarkHash(bookmark, rows.hash);
    }

    void add(GroupClaim claim) {
        hash += TableHash.groupClaimHash(claim);
    }

    /**
     * @throws IllegalStateException if the table's content does not match its summary, which means that the table in
     *     memory is corrupt
     */
    void requireAll(TableSummary summary) {
        if (positions != summary.positions() || hash != summary.hash()) {
            throw new IllegalStateException(
                    "table at index=%s has positions=%s tableHash=%016x, but its summary has positions=%s tableHash=%016x"
                            .formatted(summary.index(), positions, hash, summary.positions(), summary.hash()));
        }
    }
}
