package io.tidemark.broker.wire;

/** The record of which process may write a broker's positions. Without a claim, all fields are zero or empty. */
public final class MasterClaim {
    public static final MasterClaim NONE = new MasterClaim(0, 0, 0, 0, 0, 0, 0, 0, 0, "", false, "");

    /** No claim, after an operator has removed one. The positions are then no import. */
    public static final MasterClaim FORGOTTEN = NONE.with("", 0);

    private static final long HAS_EPOCH = 1L << 62;
    private static final int RANDOM_BITS = 31;

    /** Revision of the entry that created the claim. */
    public final long token;

    /** The highest {@link #masterEpoch} of this claim and its predecessors. */
    public final long epoch;

    /** Random number that the claimant chose for this claim. */
    public final long session;

    /** Sequence number of the last write under this token. */
    public final long sequence;

    /** Time since the claim or its last write. */
    public final long idleMillis;

    /** Last mark written, which dates the positions. */
    public final long mark;

    /** Epoch of the claim that wrote the mark. */
    public final long markEpoch;

    /** Position in the broker's commit log up to which the stored offsets depend on that log. */
    public final long logPosition;

    /** Number of the broker's positions that Tidemark rejected. */
    public final long skipped;

    /** The claimant's address. */
    public final String owner;

    /** Whether the claimant is a slave acting as master. */
    public final boolean acting;
    /** What the last writer stored about the origin of the positions; "" if it or the nodes have no lineages. */
    public final String lineage;

    public MasterClaim(
            long token,
            long epoch,
            long session,
            long sequence,
            long idleMillis,
            long mark,
            long markEpoch,
            long logPosition,
            long skipped,
            String owner,
            boolean acting,
            String lineage) {
        this.token = token;
        this.epoch = epoch;
        this.session = session;
        this.sequence = sequence;
        this.idleMillis = idleMillis;
        this.mark = mark;
        this.markEpoch = markEpoch;
        this.logPosition = logPosition;
        this.skipped = skipped;
        this.owner = owner;
        this.acting = acting;
        this.lineage = lineage;
    }

    /** Returns a session that carries a master's epoch. The table's {@code Claimant} has the layout. */
    public static long sessionWithEpoch(long masterEpoch, long random) {
        return HAS_EPOCH | (Math.min(masterEpoch, Integer.MAX_VALUE) << RANDOM_BITS) | (random & Integer.MAX_VALUE) | 1;
    }

    /** Returns the claimant's master epoch or DLedger term; 0 if the broker has neither. */
    public long masterEpoch() {
        return session > HAS_EPOCH ? Math.min(epoch, (session - HAS_EPOCH) >>> RANDOM_BITS) : epoch;
    }

    /** Returns the claim as a write with the next sequence number leaves it, if that changes nothing else. */
    public MasterClaim afterWrite() {
        return new MasterClaim(
                token,
                epoch,
                session,
                sequence + 1,
                idleMillis,
                mark,
                markEpoch,
                logPosition,
                skipped,
                owner,
                acting,
                lineage);
    }

    /** Returns the claim as a write with this lineage and log position leaves it. */
    public MasterClaim with(String other, long otherPosition) {
        return new MasterClaim(
                token,
                epoch,
                session,
                sequence,
                idleMillis,
                mark,
                markEpoch,
                otherPosition,
                skipped,
                owner,
                acting,
                other);
    }
}
