package io.tidemark.raft.write;

import io.tidemark.raft.FailureKind;
import io.tidemark.raft.FreeCapacity;
import io.tidemark.raft.StoreFailure;
import io.tidemark.table.OffsetTable;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Limits the table by number of positions and by heap use. Every node applies the same entries, so a table that
 * outgrows the heap would crash all nodes. After every restart, they would crash again at the same entry.
 */
public final class TableCapacity {

    /** Heap that a node needs in addition to its table. */
    private static final long OTHER_HEAP_BYTES = 256L << 20;

    /**
     * Heap that one new position needs at most, in bytes, including a new row for the position. A row with very long
     * names can need more.
     */
    private static final long POSITION_BYTES = 288;

    private static final FreeCapacity NO_HEAP = new FreeCapacity(
            0, "the table is at its heap limit; delete unused groups or give all nodes more memory (TIDEMARK_HEAP)");

    private final OffsetTable table;
    private final long positionsMax;
    private final long heapBytesMax;
    private final String atPositionsMax;

    /** The positions that commits must leave for resets and clones. The node that receives a commit enforces that. */
    private final long positionsReserved;

    /** The limit at which a write was rejected since the last {@link #takeRejection}. */
    private final AtomicReference<@Nullable Limit> rejectedAt = new AtomicReference<>();

    /** One of the two limits. */
    public enum Limit {
        POSITIONS,
        HEAP
    }

    /** Creates limits without reserved positions. */
    public TableCapacity(OffsetTable table, long positionsMax, long heapBytesMax) {
        this(table, positionsMax, 0, heapBytesMax);
    }

    /** Creates the limits; {@code heapBytesMax} is the heap that the table may use. */
    public TableCapacity(OffsetTable table, long positionsMax, long positionsReserved, long heapBytesMax) {
        this.table = table;
        this.positionsMax = positionsMax;
        this.positionsReserved = positionsReserved;
        this.heapBytesMax = heapBytesMax;
        this.atPositionsMax =
                "the table is at positionsMax=" + positionsMax + "; delete unused groups or raise positionsMax";
    }

    /**
     * Returns how many bytes of this JVM's heap a table is allowed to use. The limit leaves space for the second copy
     * that is made of each row that changes during a snapshot.
     */
    public static long heapBytesMax() {
        long heap = Runtime.getRuntime().maxMemory();
        return Math.max(heap / 8, (heap - OTHER_HEAP_BYTES) / 2);
    }

    /**
     * Whether adding this many positions could exceed positionsMax or reach the heap limit for commits. Once the heap
     * limit is reached, only positionsMax is checked; callers detect that case with {@link #isOutOfMemory}.
     */
    boolean isNearlyFull(long more) {
        return table.positions() + more > positionsMax
                || (!isOutOfMemory() && table.heapBytes() + more * POSITION_BYTES >= commitBytesMax());
    }

    /** Returns the number of positions that commits may still create; 0 or less for none. */
    long forCommits() {
        return isOutOfMemory() ? 0 : positionsMax - table.positions();
    }

    /** Returns the capacity that is left for the new positions of commits and brokers. */
    public FreeCapacity free() {
        return isOutOfMemory()
                ? NO_HEAP
                : new FreeCapacity(Math.max(0, positionsMax - table.positions()), atPositionsMax);
    }

    /**
     * Returns the number of positions that resets and clones may still create. The last eighth of the table's heap is
     * reserved for them.
     */
    long forChanges() {
        return table.heapBytes() >= heapBytesMax ? 0 : positionsMax - table.positions();
    }

    /** Whether a change may add this many bytes to the table. */
    boolean hasMemoryFor(long bytes) {
        return table.heapBytes() + bytes <= heapBytesMax;
    }

    private long commitBytesMax() {
        return heapBytesMax - heapBytesMax / 8;
    }

    /** Whether the heap limit prevents commits from creating positions. This limit is less exact than positionsMax. */
    boolean isOutOfMemory() {
        return table.heapBytes() >= commitBytesMax();
    }

    /**
     * Returns how full the table is: the used fraction of the position limit or the used fraction of the heap limit,
     * whichever is higher. At 1, commits cannot create positions.
     */
    public double filled() {
        return Math.max((double) table.positions() / positionsMax, (double) table.heapBytes() / commitBytesMax());
    }

    /** Returns the number of positions up to which this node lets commits fill the table. */
    public long commitPositionsMax() {
        return positionsMax - positionsReserved;
    }

    /** Returns the heap that the table may use on this node, in bytes. */
    public long tableBytesMax() {
        return heapBytesMax;
    }

    /** Returns the limit at which a write was rejected since the last call, if there was one. */
    public Optional<Limit> takeRejection() {
        return Optional.ofNullable(rejectedAt.getAndSet(null));
    }

    /** Records a rejection if commits may not create this many positions. For writes that are checked before they are queued. */
    public void requested(long newPositions) {
        if (newPositions > Math.max(0, forCommits() - positionsReserved)) {
            rejectedAt.set(isOutOfMemory() ? Limit.HEAP : Limit.POSITIONS);
        }
    }

    /** Whether another node's limits exceed the one that was reached here, and leave room for new positions. */
    public boolean isRelievedBy(Limit reached, long otherPositionsMax, long otherBytesMax) {
        boolean higher =
                reached == Limit.HEAP ? otherBytesMax > heapBytesMax : otherPositionsMax > commitPositionsMax();
        return higher && new TableCapacity(table, otherPositionsMax, otherBytesMax).forCommits() > 0;
    }

    /** Returns the node's warning while the table is at a limit. */
    public Optional<String> warning() {
        FreeCapacity free = free();
        return free.positions() == 0 ? Optional.of(free.reason()) : Optional.empty();
    }

    /** Records and returns the rejection of a new position that exceeds the position limit or the heap limit. */
    StoreFailure exhausted() {
        if (isOutOfMemory()) {
            return outOfMemory();
        }
        rejectedAt.set(Limit.POSITIONS);
        return new StoreFailure(
                FailureKind.NO_SPACE,
                "the table is at positionsMax=" + positionsMax
                        + ", nothing was proposed; delete unused groups or raise positionsMax");
    }

    /** Records and returns the rejection of a write that exceeds the heap limit. */
    StoreFailure outOfMemory() {
        rejectedAt.set(Limit.HEAP);
        return new StoreFailure(
                FailureKind.NO_SPACE,
                "the table takes heapBytes=" + table.heapBytes() + " of at most " + heapBytesMax
                        + ", nothing was proposed; delete unused groups or give all nodes more memory"
                        + " (TIDEMARK_HEAP)");
    }
}
