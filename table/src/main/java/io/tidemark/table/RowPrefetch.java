package io.tidemark.table;

import org.jspecify.annotations.Nullable;

/**
 * Hashes the rows of a broker's write, and loads the stored rows into the CPU's cache a few rows ahead. Not thread-safe.
 *
 * <p>Rows are scattered over the heap, and reaching one takes several cache misses that depend on each other. Short loops
 * over a group of rows let the CPU overlap the misses of different rows.
 */
final class RowPrefetch {

    private static final int GROUP = 32;

    private final RowDirectory table;
    private final BrokerRows listed;
    private final long[] hashes = new long[GROUP];
    private final @Nullable StoredRow[] stored = new StoredRow[GROUP];

    /** Keeps the compiler from removing the loads. */
    @SuppressWarnings("unused")
    private long loaded;

    RowPrefetch(RowDirectory table, BrokerRows listed) {
        this.table = table;
        this.listed = listed;
    }

    /** Returns the hash of row {@code r}. Must be called for every row, in order. */
    long next(int r) {
        if (r % GROUP == 0) {
            load(r, Math.min(GROUP, listed.rows() - r));
        }
        return hashes[r % GROUP];
    }

    private void load(int first, int count) {
        for (int i = 0; i < count; i++) {
            hashes[i] = TableHash.rowHash(listed.key(first + i));
        }
        for (int i = 0; i < count; i++) {
            stored[i] = table.likely(hashes[i]);
        }
        long sum = 0;
        for (int i = 0; i < count; i++) {
            StoredRow row = stored[i];
            if (row != null) {
                int start = listed.start(first + i);
                sum += row.touch(start < listed.positions() ? listed.queueId(start) : 0);
            }
        }
        loaded += sum;
    }
}
