package io.tidemark.broker.sync;

/** What a broker's table says about itself in its {@link TableMark}, at one moment. Immutable. */
final class TableState {
    static final long LOST = 1;
    static final long DETACHED = 2;
    static final long CHANGED_ON_SLAVE = 4;

    /** The {@link #resetMark} of a reset or edit that the branch's master knows nothing of. */
    static final long NEVER = Long.MAX_VALUE;

    final Version version;

    /** Whether the table has been merged with Tidemark's copy before. */
    final boolean merged;

    /** The {@linkplain StoreRecord#id store} that vouches for the table. */
    final long store;

    /** The revision up to which the table has the changes that were made in Tidemark. */
    final long seen;

    final long flags;
    final Stamps stamps;

    /** The lowest mark of the table's branch that includes all of the table's resets and deletes. */
    final long resetMark;

    TableState(Version version, boolean merged, long store, long seen, long flags, Stamps stamps, long resetMark) {
        this.version = version;
        this.merged = merged;
        this.store = store;
        this.seen = seen;
        this.flags = flags;
        this.stamps = stamps;
        this.resetMark = resetMark;
    }

    /** Returns the state of this table once a version is known to include all of it. */
    TableState preceding(Version later) {
        return new TableState(new Version(later.branch, later.mark - 1), true, store, seen, 0, stamps, later.mark);
    }

    TableState with(long otherStore, long otherSeen, Stamps otherStamps) {
        return new TableState(version, merged, otherStore, otherSeen, flags, otherStamps, resetMark);
    }

    /** Returns the state of this table without a claim to any branch. */
    TableState unversioned() {
        return new TableState(Version.NONE, merged, store, seen, 0, stamps, NEVER);
    }

    /** Whether the table began without any offsets, and has not been filled from Tidemark since. */
    boolean isLost() {
        return (flags & LOST) != 0;
    }

    /** Whether the table's branch was started without a merge, so that Tidemark cannot have it. */
    boolean isDetached() {
        return (flags & DETACHED) != 0;
    }

    /** Whether consumers have committed since the mark, on a broker that was no master. */
    boolean isChangedOnSlave() {
        return (flags & CHANGED_ON_SLAVE) != 0;
    }
}
