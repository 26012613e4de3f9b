package io.tidemark.broker.sync.lineage;

import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.Environment;
import java.util.BitSet;
import java.util.Collections;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * The row in which a broker's offset table describes itself. RocketMQ saves the row and copies it to slaves together with
 * the offsets, and it is lost if they are lost. docs/internals/broker-plugin.md has its layout. Thread-safe.
 *
 * <p>A master advances the mark once a second and after each reset, and sends each mark to Tidemark after all changes that
 * preceded it. Two copies with the same mark can therefore differ only by consumers' progress.
 */
public final class TableMark {
    public static final String ROW = "TIDEMARK_MARK@CID_RMQ_SYS_TIDEMARK";
    /** The step of a broker that stops. Every other step is longer. */
    public static final long LAST_STEP = 1;

    // The row's queue ids. A plug-in without lineages knows only the first two.
    private static final int MARK = 0;
    private static final int MERGED = 1;
    private static final int BRANCH = 2;
    /** The mark when the branch was last confirmed. It differs once a plug-in without lineages has advanced the mark. */
    private static final int BRANCH_MARK = 3;

    private static final int STORE = 4;
    private static final int FLAGS = 5;
    private static final int SEEN = 6;

    /** The branch for which the following fields hold. A plug-in without stamps carries them along on branches of its own. */
    private static final int STAMPS_BRANCH = 7;

    private static final int RESET_MARK = 8;
    private static final int RESET_BRANCH = 9;
    private static final int FIRST_STAMP = 16;

    private final BrokerOffsets offsets;
    private final Environment environment;
    /** The highest mark that may be sent to Tidemark. Guarded by this object. */
    private long sendableMax = Long.MAX_VALUE;

    /** The branch and the store as this plug-in last knew them. Guarded by this object. */
    private long knownBranch;

    private long knownStore;

    /** Whether another broker's row has replaced this one since {@link #acceptRow}. Guarded by this object. */
    private boolean replaced;

    /** How many such rows have been accepted. Guarded by this object. */
    private long copies;

    /** The buckets whose stamps were renewed since {@link #restart}. Guarded by this object. */
    private final BitSet renewed = new BitSet();

    public TableMark(BrokerOffsets offsets, Environment environment) {
        this.offsets = offsets;
        this.environment = environment;
        acceptRow();
    }

    /** Whether RocketMQ has copied another broker's table into this one since {@link #acceptRow}. */
    public synchronized boolean isReplaced() {
        replaced |= get(BRANCH) != knownBranch || get(STORE) != knownStore;
        return replaced;
    }

    /**
     * Lets a store vouch for a copied row if it did for the previous one, unless the row's broker may run without the plug-in: it has
     * stopped, or has gone back to a mark that it had passed.
     *
     * @param followed the last lineage that this broker saw as a slave
     */
    public synchronized void inheritTrust(long store, Lineage followed) {
        TableState copied = read();
        boolean wentBack =
                copied.store == followed.store && copied.version.mark < followed.markOn(copied.version.branch);
        if (knownStore == store && !copied.isStopped() && !wentBack) {
            vouch(store);
        }
    }

    /** Takes the current row for this broker's own. */
    public synchronized void acceptRow() {
        copies += isReplaced() ? 1 : 0;
        knownBranch = get(BRANCH);
        knownStore = get(STORE);
        replaced = false;
    }

    /** Rewrites the row unless its version, flags or resets have changed since it was read. Returns whether it did. */
    public synchronized boolean replace(TableState expected, TableState next) {
        TableState now = read();
        boolean unchanged = now.version.branch == expected.version.branch
                && now.version.mark == expected.version.mark
                && now.flags == expected.flags
                && now.stamps.equals(expected.stamps);
        if (unchanged) {
            write(next);
        }
        return unchanged;
    }

    /** Takes over what a state says about resets, except where there have been any since {@link #restart}. */
    public synchronized void adopt(TableState state) {
        Stamps stamps = state.stamps;
        if (renewed.isEmpty() && !state.hasUnmasteredReset()) {
            setLastReset(state.lastReset);
        }
        for (int bucket = 0; bucket < Stamps.BUCKETS; bucket++) {
            if (!renewed.get(bucket) && stamps.of(bucket) != Stamps.UNKNOWN) {
                set(FIRST_STAMP + bucket, stamps.of(bucket));
            }
        }
    }

    public synchronized TableState read() {
        long mark = get(MARK);
        boolean current = get(BRANCH_MARK) == mark;
        boolean stamped = hasStamps();
        return new TableState(
                version(),
                get(MERGED) > 0,
                get(STORE),
                seen(),
                current ? get(FLAGS) : 0,
                stamps(),
                stamped
                        ? new Version(get(RESET_BRANCH), get(RESET_MARK))
                        : mark == 0 ? TableState.UNMASTERED : new Version(version().branch, mark - LAST_STEP));
    }

    public synchronized Version version() {
        return new Version(get(BRANCH_MARK) == get(MARK) ? get(BRANCH) : Version.UNKNOWN_BRANCH, get(MARK));
    }

    public synchronized long seen() {
        return get(SEEN);
    }

    private boolean hasStamps() {
        return get(BRANCH_MARK) == get(MARK) && get(STAMPS_BRANCH) == get(BRANCH) && get(RESET_MARK) != 0;
    }

    public synchronized Stamps stamps() {
        Map<Integer, Long> row = offsets.rows().get(ROW);
        return row != null && hasStamps()
                ? new Stamps(bucket -> row.getOrDefault(FIRST_STAMP + bucket, Stamps.UNKNOWN))
                : Stamps.NONE;
    }

    /** Returns the state from which the next merge starts. That merge keeps the stamps that are renewed from now on. */
    public synchronized TableState restart() {
        renewed.clear();
        return read();
    }

    /** Records a reset or delete in some buckets. The table must be on its master's branch. */
    public synchronized void renew(IntPredicate buckets) {
        long stamp = Stamps.draw(environment.random());
        long flags = get(FLAGS);
        for (int bucket = 0; bucket < Stamps.BUCKETS; bucket++) {
            if (buckets.test(bucket)) {
                set(FIRST_STAMP + bucket, stamp);
                renewed.set(bucket);
                flags |= TableState.resetFlag(bucket);
            }
        }
        if ((flags & TableState.DETACHED) != 0) {
            // No lineage has this branch yet, so the other buckets keep the version that includes their resets.
            set(FLAGS, flags);
        } else {
            setLastReset(new Version(get(BRANCH), get(MARK) + LAST_STEP + 1));
        }
    }

    /**
     * Returns a listener for the rows that a comparison finds moved back. It records nothing after a copy of another broker's table,
     * because a comparison can outlast the term that the copy ends.
     */
    public synchronized Consumer<String> rewindListener() {
        long copiesBefore = copies;
        return row -> rewound(row, copiesBefore);
    }

    private synchronized void rewound(String row, long copiesBefore) {
        if (!isReplaced() && copies == copiesBefore) {
            renew(Stamps.bucketsOf(Collections.singleton(row)));
        }
    }

    /** Like {@link #renew}, and advances the mark, which makes the publisher read the whole table for the new stamps. */
    public synchronized void renewAndAdvance(IntPredicate buckets) {
        renew(buckets);
        advance();
    }

    /** Like {@link #renew}, on a broker that is no master. */
    public synchronized void renewOnSlave(IntPredicate buckets) {
        setChangedOnSlave();
        write(read());
        renew(buckets);
        setLastReset(TableState.UNMASTERED);
    }

    /** Advances the mark on its branch. */
    public synchronized void advance() {
        setMark(nextMark(0));
    }

    /** Advances the mark beyond every mark that Tidemark will get from this process. */
    public synchronized void advanceLocally() {
        sendableMax = get(MARK);
        setMark(sendableMax + LAST_STEP);
        set(FLAGS, get(FLAGS) | TableState.STOPPED);
    }

    /** Returns the mark to send to Tidemark. */
    public synchronized long sendable() {
        return Math.min(get(MARK), sendableMax);
    }

    /** Starts a branch without a merge, unless the table has already left the branch of {@code origin}. */
    public synchronized void branchDetached(TableState origin, long branch, long store) {
        TableState before = read();
        if (before.version.branch == origin.version.branch) {
            boolean trusted = origin.store == store;
            long flags = TableState.DETACHED | (trusted && origin.isLost() ? TableState.LOST : 0);
            flags |= !trusted || origin.wasReplaced() ? TableState.WAS_REPLACED : 0;
            flags |= before.flags & TableState.RESET_FLAGS;
            startBranch(branch, 0, store, flags, trusted ? before.stamps : Stamps.NONE);
            if (trusted && !before.hasUnmasteredReset()) {
                setLastReset(before.lastReset);
            }
        }
    }

    /**
     * Starts a branch after a merge, and returns the table's previous version.
     *
     * @param storedMark the mark that Tidemark has
     * @param seen see {@link TableState#seen}
     */
    public synchronized Version branchMerged(long branch, long storedMark, long store, long seen, Stamps merged) {
        TableState before = read();
        setMerged();
        setSeen(seen);
        startBranch(
                branch,
                storedMark,
                store,
                before.flags & TableState.LOST,
                new Stamps(bucket -> renewed.get(bucket) ? before.stamps.of(bucket) : merged.of(bucket)));
        return before.version;
    }

    private void startBranch(long branch, long markFloor, long store, long flags, Stamps stamps) {
        long mark = nextMark(markFloor);
        long fresh = Stamps.draw(environment.random());
        Stamps known = new Stamps(bucket -> stamps.of(bucket) == Stamps.UNKNOWN ? fresh : stamps.of(bucket));
        write(new TableState(
                new Version(branch, mark), get(MERGED) > 0, store, seen(), flags, known, new Version(branch, mark)));
    }

    /** Writes every field, because a slave that keeps its offsets in RocksDB has its master's row only in memory. */
    private void write(TableState state) {
        set(BRANCH, state.version.branch);
        setMark(state.version.mark);
        set(MERGED, state.merged ? 1 : 0);
        set(FLAGS, state.flags);
        set(SEEN, state.seen);
        for (int bucket = 0; bucket < Stamps.BUCKETS; bucket++) {
            set(FIRST_STAMP + bucket, state.stamps.of(bucket));
        }
        setLastReset(state.lastReset);
        set(STAMPS_BRANCH, state.version.branch);
        set(STORE, state.store);
    }

    /** Follows the wall clock where that is ahead, because a plug-in without lineages compares marks across branches. */
    private long nextMark(long floor) {
        return Math.max(environment.wallMillis(), Math.max(floor, get(MARK)) + LAST_STEP + 1);
    }

    private void setLastReset(Version version) {
        set(RESET_BRANCH, version.branch);
        set(RESET_MARK, Math.max(1, version.mark));
    }

    private void setMark(long mark) {
        set(MARK, mark);
        set(BRANCH_MARK, mark);
    }

    public synchronized void vouch(long store) {
        set(STORE, store);
    }

    public synchronized void setMerged() {
        set(MERGED, 1);
    }

    public synchronized void setSeen(long revision) {
        set(SEEN, revision);
    }

    /** Records that the table has a running plug-in again. */
    public synchronized void setStarted() {
        if (read().isStopped()) {
            set(FLAGS, get(FLAGS) & ~TableState.STOPPED);
        }
    }

    public synchronized void setLost(boolean lost) {
        set(FLAGS, lost ? get(FLAGS) | TableState.LOST : get(FLAGS) & ~TableState.LOST);
    }

    public synchronized void setChangedOnSlave() {
        TableState state = read();
        if (!state.isChangedOnSlave()) {
            set(FLAGS, state.flags | TableState.CHANGED_ON_SLAVE);
            set(BRANCH, state.version.branch);
            set(BRANCH_MARK, state.version.mark);
        }
    }

    private long get(int field) {
        Map<Integer, Long> row = offsets.rows().get(ROW);
        return row == null ? 0 : Math.max(0, row.getOrDefault(field, 0L));
    }

    private void set(int field, long value) {
        replaced = isReplaced();
        knownBranch = field == BRANCH ? value : knownBranch;
        knownStore = field == STORE ? value : knownStore;
        offsets.commit(ROW, field, value);
    }
}
