package io.tidemark.broker.sync;

import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The row in which a broker's offset table describes itself. RocketMQ saves the row and copies it to slaves together with
 * the offsets, and it is lost if they are lost. docs/internals/broker-plugin.md has its layout. Thread-safe.
 *
 * <p>A master advances the mark once a second and after each reset, and sends each mark to Tidemark after all changes that
 * preceded it. Two copies with the same mark can therefore differ only by consumers' progress.
 */
final class TableMark {
    static final String ROW = "TIDEMARK_MARK@CID_RMQ_SYS_TIDEMARK";
    /** The step of a broker that stops. Every other step is longer. */
    static final long LAST_STEP = 1;

    // The row's queue ids. A plug-in without lineages knows only the first two.
    private static final int MARK = 0;
    private static final int MERGED = 1;
    private static final int BRANCH = 2;
    /** The mark when the branch was last confirmed. It differs once a plug-in without lineages has advanced the mark. */
    private static final int BRANCH_MARK = 3;

    private static final int STORE = 4;
    private static final int FLAGS = 5;
    private static final int SEEN = 6;

    private static final long LOST = 1;
    private static final long DETACHED = 2;
    private static final long CHANGED_ON_SLAVE = 4;

    private final BrokerOffsets offsets;
    private final LongSupplier wallMillis;
    /** The highest mark that may be sent to Tidemark. Guarded by this object. */
    private long sendableMax = Long.MAX_VALUE;

    /** The row's content at one moment. */
    static final class State {
        final Version version;
        /** Whether the table has been merged with Tidemark's copy before. */
        final boolean merged;
        /** The {@linkplain StoreRecord#id store} that vouches for the table. */
        final long store;
        /** The revision up to which the table has the changes that were made in Tidemark. */
        final long seen;

        private final long flags;

        private State(Version version, boolean merged, long store, long seen, long flags) {
            this.version = version;
            this.merged = merged;
            this.store = store;
            this.seen = seen;
            this.flags = flags;
        }

        State withMark(long mark) {
            return new State(new Version(version.branch, mark), merged, store, seen, flags);
        }

        /** Whether the table began without any offsets, and has not been filled from Tidemark since. */
        boolean isLost() {
            return (flags & LOST) != 0;
        }

        /** Whether the table's branch was started without a merge, so that Tidemark cannot have it. */
        boolean isDetached() {
            return (flags & DETACHED) != 0;
        }

        /** Whether consumers have committed on a slave since the mark. */
        boolean isChangedOnSlave() {
            return (flags & CHANGED_ON_SLAVE) != 0;
        }
    }

    TableMark(BrokerOffsets offsets, LongSupplier wallMillis) {
        this.offsets = offsets;
        this.wallMillis = wallMillis;
    }

    synchronized State read() {
        long mark = get(MARK);
        boolean current = get(BRANCH_MARK) == mark;
        return new State(
                new Version(current ? get(BRANCH) : Version.UNKNOWN_BRANCH, mark),
                get(MERGED) > 0,
                get(STORE),
                get(SEEN),
                current ? get(FLAGS) : 0);
    }

    /** Advances the mark on its branch. */
    synchronized void advance() {
        setMark(nextMark(0));
    }

    /** Advances the mark beyond every mark that Tidemark will get from this process. */
    synchronized void advanceLocally() {
        sendableMax = get(MARK);
        setMark(sendableMax + LAST_STEP);
    }

    /** Returns the mark to send to Tidemark. */
    synchronized long sendable() {
        return Math.min(get(MARK), sendableMax);
    }

    /** Starts a branch without a merge, unless the table has already left the branch of {@code origin}. */
    synchronized void branchDetached(State origin, long branch, long store) {
        if (read().version.branch == origin.version.branch) {
            boolean lost = origin.isLost() && origin.store == store;
            startBranch(branch, 0, store, DETACHED | (lost ? LOST : 0));
        }
    }

    /**
     * Starts a branch after a merge, and returns the table's previous version.
     *
     * @param storedMark the mark that Tidemark has
     * @param seen see {@link State#seen}
     */
    synchronized Version branchMerged(long branch, long storedMark, long store, long seen) {
        State before = read();
        setMerged();
        setSeen(seen);
        startBranch(branch, storedMark, store, before.isLost() ? LOST : 0);
        return before.version;
    }

    /** Writes every field, because a slave that keeps its offsets in RocksDB has its master's row only in memory. */
    private void startBranch(long branch, long markFloor, long store, long flags) {
        set(BRANCH, branch);
        setMark(nextMark(markFloor));
        set(FLAGS, flags);
        set(SEEN, get(SEEN));
        set(STORE, store);
    }

    /** Follows the wall clock where that is ahead, because a plug-in without lineages compares marks across branches. */
    private long nextMark(long floor) {
        return Math.max(wallMillis.getAsLong(), Math.max(floor, get(MARK)) + LAST_STEP + 1);
    }

    private void setMark(long mark) {
        set(MARK, mark);
        set(BRANCH_MARK, mark);
    }

    /** Declares the table to be older than every other state of a branch. */
    synchronized void precede(long branch) {
        set(BRANCH, branch);
        setMark(1);
        set(FLAGS, 0);
    }

    synchronized void vouch(long store) {
        set(STORE, store);
    }

    synchronized void setMerged() {
        set(MERGED, 1);
    }

    synchronized void setSeen(long revision) {
        set(SEEN, revision);
    }

    synchronized void setLost(boolean lost) {
        set(FLAGS, lost ? get(FLAGS) | LOST : get(FLAGS) & ~LOST);
    }

    synchronized void setChangedOnSlave() {
        State state = read();
        if (!state.isChangedOnSlave()) {
            set(FLAGS, state.flags | CHANGED_ON_SLAVE);
            set(BRANCH, state.version.branch);
            set(BRANCH_MARK, state.version.mark);
        }
    }

    private long get(int field) {
        Map<Integer, Long> row = offsets.rows().get(ROW);
        return row == null ? 0 : Math.max(0, row.getOrDefault(field, 0L));
    }

    private void set(int field, long value) {
        offsets.commit(ROW, field, value);
    }
}
