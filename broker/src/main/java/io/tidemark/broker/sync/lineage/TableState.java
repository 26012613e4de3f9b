package io.tidemark.broker.sync.lineage;

/** What a broker's table says about itself in its {@link TableMark}, at one moment. Immutable. */
public final class TableState {
    /** The table began without any offsets, and has not been filled from Tidemark since. */
    public static final long LOST = 1;

    /** The table's branch was started without a merge, so Tidemark cannot have it. */
    public static final long DETACHED = 2;

    /** Consumers have committed since the mark, on a broker that was no master. */
    public static final long CHANGED_ON_SLAVE = 4;

    /** The row is from disk, or its plug-in has stopped, so the broker may be running without it. */
    public static final long STOPPED = 8;

    /** The table was untrusted when a detached branch began, and has not been merged since. */
    public static final long WAS_REPLACED = 16;

    /** One flag for each bucket with a reset that has not been sent. On a detached branch, {@link #lastReset} does not cover those. */
    static final long RESET_FLAGS = 0xffff_ffffL << Short.SIZE;

    /** The {@link #lastReset} of a reset or edit that no master has made, so that no lineage includes it. */
    static final Version UNMASTERED = new Version(Version.UNKNOWN_BRANCH, Long.MAX_VALUE);

    public final Version version;

    /** Whether the table has been merged with Tidemark's copy before. */
    public final boolean merged;

    /** The {@linkplain StoreRecord#id store} that trusts the table. */
    public final long store;

    /** The revision up to which the table has the changes that were made in Tidemark. */
    public final long appliedRevision;

    final long flags;
    public final Stamps stamps;

    /** The earliest version that is known to include all of the table's resets and deletes. */
    public final Version lastReset;

    public TableState(
            Version version,
            boolean merged,
            long store,
            long appliedRevision,
            long flags,
            Stamps stamps,
            Version lastReset) {
        this.version = version;
        this.merged = merged;
        this.store = store;
        this.appliedRevision = appliedRevision;
        this.flags = flags;
        this.stamps = stamps;
        this.lastReset = lastReset;
    }

    public boolean has(long flag) {
        return (flags & flag) != 0;
    }

    TableState withFlags(long others) {
        return new TableState(version, merged, store, appliedRevision, others, stamps, lastReset);
    }

    public TableState detached() {
        return withFlags(flags | DETACHED);
    }

    TableState withMark(long mark) {
        return new TableState(
                new Version(version.branch, mark), merged, store, appliedRevision, flags, stamps, lastReset);
    }

    public TableState withResets(Stamps others, Version last) {
        return new TableState(version, merged, store, appliedRevision, flags, others, last);
    }

    public TableState with(boolean isMerged, long otherStore, long otherRevision) {
        return new TableState(version, isMerged, otherStore, otherRevision, flags, stamps, lastReset);
    }

    /** Returns the state of this table once a version is known to include all of it. */
    public TableState preceding(Version later) {
        return new TableState(
                new Version(later.branch, later.mark - 1), true, store, appliedRevision, 0, stamps, later);
    }

    /** Whether the version may come from {@link #preceding}. It then includes the table, but the table need not include it. */
    public boolean mayOnlyPrecede() {
        return lastReset.branch == version.branch && lastReset.mark == version.mark + 1;
    }

    /** Returns the state of this table without a claim to any branch. */
    public TableState unversioned() {
        return new TableState(Version.NONE, merged, store, appliedRevision, 0, stamps, UNMASTERED);
    }

    public boolean hasUnmasteredReset() {
        return lastReset.mark == UNMASTERED.mark;
    }

    /** Returns the one of {@link #RESET_FLAGS} that stands for a bucket. */
    public static long resetFlag(int bucket) {
        return Long.lowestOneBit(RESET_FLAGS) << bucket;
    }
}
