package io.tidemark.raft.write;

import io.tidemark.core.offset.OffsetTable;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;

/**
 * How many positions the table may still take: by their number, and by the memory that they need. Every node applies the
 * same entries, so a table that is too large for one ends all of them, at the same place after each start.
 */
public final class TableCapacity {

    /** What a node needs beside its table. */
    private static final long OTHER_HEAP_BYTES = 256L << 20;

    /** What a new position takes at most where it is alone in its row, unless names are very long. */
    private static final long POSITION_BYTES = 256;

    private final OffsetTable table;
    private final long positionsMax;
    private final long heapBytesMax;

    /** @param heapBytesMax what the table may take of the heap */
    public TableCapacity(OffsetTable table, long positionsMax, long heapBytesMax) {
        this.table = table;
        this.positionsMax = positionsMax;
        this.heapBytesMax = heapBytesMax;
    }

    /** What a table may take of this JVM's heap: rows that change while a snapshot is written are there twice. */
    public static long heapBytesMax() {
        long heap = Runtime.getRuntime().maxMemory();
        return Math.max(heap / 8, (heap - OTHER_HEAP_BYTES) / 2);
    }

    /** Whether the table could reach a bound with so many positions more, and commits may still create some. */
    boolean isNearlyFull(long more) {
        return table.positions() + more > positionsMax
                || (!isOutOfMemory() && table.heapBytes() + more * POSITION_BYTES >= commitBytesMax());
    }

    /** For how many new positions of commits there is room, 0 or less for none. */
    long forCommits() {
        return isOutOfMemory() ? 0 : positionsMax - table.positions();
    }

    /** The same of resets and clones, to which the last part of the memory is left. */
    long forChanges() {
        return table.heapBytes() >= heapBytesMax ? 0 : positionsMax - table.positions();
    }

    /** Whether changes may add so much to the table. */
    boolean hasMemoryFor(long bytes) {
        return table.heapBytes() + bytes <= heapBytesMax;
    }

    private long commitBytesMax() {
        return heapBytesMax - heapBytesMax / 8;
    }

    /** Whether commits may create no position for want of memory. It is not counted as exactly as positions are. */
    boolean isOutOfMemory() {
        return table.heapBytes() >= commitBytesMax();
    }

    /** How full the table is, by its number of positions or by its memory; from 1 on commits create none. */
    public double filled() {
        return Math.max((double) table.positions() / positionsMax, (double) table.heapBytes() / commitBytesMax());
    }

    /** What is said of a position for which there is none. */
    StoreFailure exhausted() {
        return isOutOfMemory()
                ? outOfMemory()
                : new StoreFailure(
                        FailureKind.NO_SPACE,
                        "the table is at positionsMax=" + positionsMax
                                + ", nothing was proposed; delete groups that are gone or raise positionsMax");
    }

    /** What is said of a change for which there is no memory. */
    StoreFailure outOfMemory() {
        return new StoreFailure(
                FailureKind.NO_SPACE,
                "the table takes heapBytes=" + table.heapBytes() + " of at most " + heapBytesMax
                        + ", nothing was proposed; delete groups that are gone or give all nodes more memory (TIDEMARK_HEAP)");
    }
}
