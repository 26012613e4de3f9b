package io.tidemark.core.snapshot;

import io.tidemark.core.offset.FrozenClaim;
import io.tidemark.core.offset.OffsetRow;
import io.tidemark.core.offset.TableHash;
import io.tidemark.core.offset.TableSummary;

/**
 * Recomputes the count and hash of the positions and claims written to a file. A file whose content does not match its summary
 * must never get a trailer.
 */
final class WrittenPositions {

    private long positions;
    private long hash;

    void add(String row, OffsetRow offsets) {
        long rowHash = TableHash.rowHash(row);
        for (int i = 0; i < offsets.size(); i++) {
            hash += TableHash.positionHash(rowHash, offsets.queueId(i), offsets.offset(i), offsets.held(i));
        }
        positions += offsets.size();
    }

    void add(FrozenClaim claim) {
        hash += claim.computeHash();
    }

    /**
     * @throws IllegalStateException if the table's content does not match its summary, which means that the table in
     *     memory is corrupt
     */
    void requireAll(TableSummary summary) {
        if (positions != summary.positions() || hash != summary.hash()) {
            throw new IllegalStateException(
                    "table at index=%d has positions=%d tableHash=%016x, but its summary has positions=%d tableHash=%016x"
                            .formatted(summary.index(), positions, hash, summary.positions(), summary.hash()));
        }
    }
}
