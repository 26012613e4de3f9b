package io.tidemark.table;

/**
 * A process that claims a broker.
 *
 * @param epoch the highest {@link #masterEpoch} of this claimant and its predecessors
 * @param owner the process's address, 1 to 255 printable ASCII characters
 * @param session a number above 0 that the process chose at random for this claim
 * @param acting whether the process is a slave that acts as master
 */
public record Claimant(long epoch, String owner, long session, boolean acting) {
    /*
     * A master's epoch can be below the claim's, as under a new controller. Such a master claims with the claim's epoch, and puts its own
     * into session:
     *
     * - 62: 1. All other sessions are at most 2^62
     * - 31 to 61: the master's epoch
     * - 0 to 30: random, and not all 0
     *
     * The state machine does not interpret the session. The plug-in compares the masters' own epochs before it claims, and LIST_BROKERS
     * and the history show them.
     */

    /** Maximum length of {@link #owner}, in characters. */
    public static final int OWNER_LENGTH_MAX = 255;

    private static final long HAS_EPOCH = 1L << 62;
    private static final int RANDOM_BITS = 31;

    /** @throws IllegalArgumentException if a value is out of range; the message names it */
    public Claimant {
        Claim.requireAtLeast("epoch", epoch, 0);
        Claim.requireAtLeast("session", session, 1);
        TextRules.requirePrintableAscii("owner", owner, 1, OWNER_LENGTH_MAX);
    }

    /**
     * Returns RocketMQ's master epoch or DLedger term; 0 if the broker has neither. If it is below {@link #epoch}, the session carries
     * it, in the layout above. No command may depend on it.
     */
    public long masterEpoch() {
        return session > HAS_EPOCH ? Math.min(epoch, (session - HAS_EPOCH) >>> RANDOM_BITS) : epoch;
    }
}
