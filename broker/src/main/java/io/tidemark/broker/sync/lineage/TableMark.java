package io.tidemark.broker.sync.lineage;

import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.Environment;
import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The row in which a broker's offset table describes itself. RocketMQ saves the row and copies it to slaves together with
 * the offsets, and it is lost if they are lost. Each change replaces the whole row, so no reader sees half of one. Thread-safe.
 *
 * <p>A master advances the mark once a second and after each reset, and sends each mark to Tidemark after all changes that
 * preceded it. Two copies with the same mark can therefore differ only by consumers' progress.
 */
public final class TableMark {
    public static final String ROW = "TIDEMARK_MARK@CID_RMQ_SYS_TIDEMARK";

    /** The step of a broker that stops. Every other step is longer. */
    public static final long LAST_STEP = 1;

    private final BrokerOffsets offsets;
    private final Environment environment;

    // The following fields are guarded by this object.

    /** The highest mark that may be sent to Tidemark. */
    private long sendableMax = Long.MAX_VALUE;

    /** The row as this plug-in last wrote or accepted it. */
    private @Nullable Map<Integer, Long> known;

    /** The row of a write that has thrown, and may have had its effect. */
    private @Nullable Map<Integer, Long> inDoubt;

    /** Whether another broker's row has replaced this one since {@link #acceptRow}. */
    private boolean replaced;

    /** How many such rows have been accepted. */
    private long copies;

    /** The last lineage that this broker saw as a slave. */
    private Lineage followed = Lineage.EMPTY;

    /** The buckets whose stamps were renewed since {@link #restart}. */
    private final BitSet renewed = new BitSet();

    public TableMark(BrokerOffsets offsets, Environment environment) {
        this.offsets = offsets;
        this.environment = environment;
        this.known = offsets.rows().get(ROW);
    }

    /** Returns the row in the form that is saved. The next start may lack the plug-in, and its slave may copy the row. */
    public static ConcurrentMap<Integer, Long> asSaved(Map<Integer, Long> row) {
        ConcurrentMap<Integer, Long> saved = new ConcurrentHashMap<>(row);
        saved.computeIfPresent(MarkRow.FLAGS, (field, flags) -> flags | TableState.STOPPED);
        return saved;
    }

    public TableState read() {
        return MarkRow.parse(offsets.rows().get(ROW));
    }

    /** Applies a change, again if a copy lands meanwhile, and returns the state before it. */
    private synchronized TableState update(UnaryOperator<TableState> change) {
        while (true) {
            Map<Integer, Long> row = look();
            TableState before = MarkRow.parse(row);
            TableState after = change.apply(before);
            if (after.equals(before)) {
                return before;
            }
            Map<Integer, Long> next = MarkRow.format(after);
            inDoubt = next;
            boolean isWritten = offsets.replace(ROW, row, next);
            inDoubt = null;
            if (isWritten) {
                known = next;
                return before;
            }
        }
    }

    /** Returns the row, and notes if it is another broker's. */
    private @Nullable Map<Integer, Long> look() {
        Map<Integer, Long> row = offsets.rows().get(ROW);
        known = inDoubt != null && inDoubt.equals(row) ? inDoubt : known;
        replaced |= MarkRow.get(row, MarkRow.BRANCH) != MarkRow.get(known, MarkRow.BRANCH)
                || MarkRow.get(row, MarkRow.STORE) != MarkRow.get(known, MarkRow.STORE);
        return row;
    }

    /** Whether RocketMQ has copied another broker's table into this one since {@link #acceptRow}. */
    public synchronized boolean isReplaced() {
        look();
        return replaced;
    }

    /** Takes the current row for this broker's own. */
    public synchronized void acceptRow() {
        known = look();
        copies += replaced ? 1 : 0;
        replaced = false;
    }

    public synchronized void setFollowed(Lineage lineage) {
        followed = lineage;
    }

    /**
     * Lets a store trust a copied row if it trusted the previous one, unless the row's broker may run without the plug-in: it has
     * loaded the row from disk, which with a jar before 0.7.0 may show only in a mark that it had passed.
     */
    public void inheritTrust(long store) {
        update(copied -> {
            boolean wentBack =
                    copied.store == followed.store && copied.version.mark < followed.markOn(copied.version.branch);
            boolean inherits =
                    MarkRow.get(known, MarkRow.STORE) == store && !copied.has(TableState.STOPPED) && !wentBack;
            return inherits ? copied.with(copied.merged, store, copied.appliedRevision) : copied;
        });
    }

    /** Rewrites the row unless its version, flags or resets have changed since it was read. Returns whether it did. */
    public boolean replace(TableState expected, TableState next) {
        Predicate<TableState> unchanged = now -> now.version.branch == expected.version.branch
                && now.version.mark == expected.version.mark
                && now.flags == expected.flags
                && now.stamps.equals(expected.stamps);
        return unchanged.test(update(now -> unchanged.test(now) ? next : now));
    }

    /** Takes over what a state says about resets, except where there have been any since {@link #restart}. */
    public synchronized void adopt(TableState state) {
        update(now -> now.withResets(
                now.stamps.with(
                        bucket -> !renewed.get(bucket) && state.stamps.of(bucket) != Stamps.UNKNOWN, state.stamps::of),
                renewed.isEmpty() && !state.hasUnmasteredReset() ? state.lastReset : now.lastReset));
    }

    /** Returns the state from which the next merge starts. That merge keeps the stamps that are renewed from now on. */
    public synchronized TableState restart() {
        renewed.clear();
        return read();
    }

    /** Records a reset or delete in some buckets. The table must be on its master's branch. */
    private TableState renewed(TableState now, IntPredicate buckets) {
        long stamp = Stamps.draw(environment.random());
        long flags = now.flags;
        for (int bucket = 0; bucket < Stamps.BUCKETS; bucket++) {
            if (buckets.test(bucket)) {
                renewed.set(bucket);
                flags |= TableState.resetFlag(bucket);
            }
        }
        Stamps stamps = now.stamps.with(buckets, bucket -> stamp);
        // No lineage has a detached branch yet, so the other buckets keep the version that includes their resets.
        Version next = new Version(now.version.branch, now.version.mark + LAST_STEP + 1);
        return now.withResets(stamps, now.has(TableState.DETACHED) ? now.lastReset : next)
                .withFlags(flags);
    }

    /** Records a master's reset, and advances the mark, which makes the publisher read the whole table for the new stamps. */
    public void renewAndAdvance(IntPredicate buckets) {
        update(now -> renewed(now, buckets).withMark(nextMark(now, 0)));
    }

    /** Records a reset on a broker that is no master. */
    public void renewOnSlave(IntPredicate buckets) {
        update(now -> {
            TableState next = renewed(now, buckets);
            return next.withFlags(next.flags | TableState.CHANGED_ON_SLAVE)
                    .withResets(next.stamps, TableState.UNMASTERED);
        });
    }

    /**
     * Returns a listener for the rows that a comparison finds moved back. It records nothing after a copy of another broker's table,
     * because a comparison can outlast the term that the copy ends.
     */
    public synchronized Consumer<String> rewindListener() {
        long copiesBefore = copies;
        return row -> update(
                now -> replaced || copies != copiesBefore ? now : renewed(now, bucket -> bucket == Stamps.bucket(row)));
    }

    /** Advances the mark on its branch. */
    public void advance() {
        update(now -> now.withMark(nextMark(now, 0)));
    }

    /** Advances the mark beyond every mark that Tidemark will get from this process. */
    public synchronized void advanceLocally() {
        sendableMax = update(
                        now -> now.withMark(now.version.mark + LAST_STEP).withFlags(now.flags | TableState.STOPPED))
                .version
                .mark;
    }

    /** Gives a broker that stops one more mark to send, if its last one does not cover its last reset. Returns whether it did. */
    public synchronized boolean coverLastReset() {
        boolean isUncovered = !isReplaced() && read().lastReset.mark > sendableMax;
        if (isUncovered) {
            advance();
            advanceLocally();
        }
        return isUncovered;
    }

    /** Reports that Tidemark has a mark, and with it the resets before that mark. */
    public synchronized void sent(long mark) {
        if (!isReplaced() && read().lastReset.mark <= mark) {
            clear(TableState.RESET_FLAGS);
        }
    }

    /** Returns the mark to send to Tidemark. */
    public synchronized long sendable() {
        return Math.min(MarkRow.get(look(), MarkRow.MARK), sendableMax);
    }

    /** Starts a branch without a merge, unless the table has already left the branch of {@code origin}. */
    public void branchDetached(TableState origin, long branch, long store) {
        boolean trusted = origin.store == store;
        long flags = TableState.DETACHED
                | (trusted ? origin.flags & (TableState.LOST | TableState.WAS_REPLACED) : TableState.WAS_REPLACED);
        update(now -> {
            if (now.version.branch != origin.version.branch) {
                return now;
            }
            TableState next = branched(
                            now.with(now.merged, store, now.appliedRevision),
                            branch,
                            0,
                            trusted ? now.stamps : Stamps.NONE)
                    .withFlags(flags | (now.flags & TableState.RESET_FLAGS));
            return trusted && !now.hasUnmasteredReset() ? next.withResets(next.stamps, now.lastReset) : next;
        });
    }

    /**
     * Starts a branch after a merge, and returns the table's previous version.
     *
     * @param storedMark the mark that Tidemark has
     * @param appliedRevision see {@link TableState#appliedRevision}
     */
    public Version branchMerged(long branch, long storedMark, long store, long appliedRevision, Stamps merged) {
        return update(now -> branched(
                        now.with(true, store, appliedRevision),
                        branch,
                        storedMark,
                        merged.with(renewed::get, now.stamps::of)))
                .version;
    }

    /**
     * Records that a lineage has all of the table's resets, if their stamps are the same. That still holds if the table's own branch
     * never reaches Tidemark.
     */
    public void shareResetsWith(Lineage stored) {
        update(now -> now.stamps.equals(stored.stamps) ? now.withResets(now.stamps, stored.latest()) : now);
    }

    private TableState branched(TableState now, long branch, long markFloor, Stamps stamps) {
        Version first = new Version(branch, nextMark(now, markFloor));
        long fresh = Stamps.draw(environment.random());
        Stamps complete = stamps.with(bucket -> stamps.of(bucket) == Stamps.UNKNOWN, bucket -> fresh);
        return new TableState(
                first, now.merged, now.store, now.appliedRevision, now.flags & TableState.LOST, complete, first);
    }

    /** Follows the wall clock where that is ahead, because a plug-in without lineages compares marks across branches. */
    private long nextMark(TableState now, long floor) {
        return Math.max(environment.wallMillis(), Math.max(floor, now.version.mark) + LAST_STEP + 1);
    }

    public void trust(long store) {
        update(now -> now.with(now.merged, store, now.appliedRevision));
    }

    public void setMerged() {
        update(now -> now.with(true, now.store, now.appliedRevision));
    }

    public void setRevision(long revision) {
        update(now -> now.with(now.merged, now.store, revision));
    }

    public void set(long flag) {
        update(now -> now.has(flag) ? now : now.withFlags(now.flags | flag));
    }

    public void clear(long flag) {
        update(now -> now.has(flag) ? now.withFlags(now.flags & ~flag) : now);
    }
}
