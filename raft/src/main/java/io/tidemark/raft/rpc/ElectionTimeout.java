package io.tidemark.raft.rpc;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The election timeout in effect. It is longer than the configured one while the leader's messages, or the responses to them, keep
 * arriving late, as between nodes that lack CPU time. An election would only add to their work. Thread-safe.
 *
 * <p>Only silences that ended count, and the longest does not, so neither a failure nor a single pause changes the timeout. A leader whose
 * process ends closes its connection, and then the configured timeout applies at once. Safety depends on no timeout.
 */
final class ElectionTimeout {

    /** The timeout as a multiple of a repeated silence. */
    private static final int MARGIN = 4;

    /** The longest timeout, as a multiple of the configured one. */
    private static final int STRETCH_MAX = 5;

    private static final double HALF_LIFE_NANOS = 10e9;

    /** Bounds for how long a silence has an effect. */
    private static final long SILENCE_NANOS_MAX = 1_000_000_000;

    /** A follower at a small site waits longer only after this many recent silences of {@link #LATE_NANOS}. */
    private static final int LASTING_COUNT = 8;

    private static final long LATE_NANOS = 150_000_000;

    private final LongSupplier nanoTime;
    private BooleanSupplier largeSite = () -> false;
    private String groupId = "";
    private boolean leading;
    private double lateCount;

    private long term = -1;
    private long contactNanos;
    private BooleanSupplier connected = () -> false;

    /** The two longest silences, each reduced according to its age at {@link #agedNanos}. */
    private double longestNanos;

    private double repeatedNanos;
    private long agedNanos;
    private long longestEndNanos;

    ElectionTimeout(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        agedNanos = nanoTime.getAsLong();
        longestEndNanos = agedNanos;
    }

    /** Sets the check for a site so large that the retries after an election are an overload of their own. */
    synchronized void watchSite(BooleanSupplier isLarge) {
        largeSite = isLarge;
    }

    /** Sets the node's Raft group. The terms of other groups mean nothing here. */
    synchronized void watchGroup(String ownGroup) {
        groupId = ownGroup;
    }

    /** Records a message from the leader of a term; {@code open} reports whether its connection still exists. */
    synchronized void leaderSent(String ofGroup, long ofTerm, BooleanSupplier open) {
        if (ofGroup.equals(groupId)) {
            long now = nanoTime.getAsLong();
            contact(ofTerm, now, now, open, false);
        }
    }

    /** Records a response to a message that this node sent as the leader. JRaft's lease also counts from the sending. */
    synchronized void followerResponded(long ofTerm, long sentNanos) {
        contact(ofTerm, sentNanos, nanoTime.getAsLong(), () -> true, true);
    }

    private void contact(long ofTerm, long atNanos, long now, BooleanSupplier open, boolean asLeader) {
        if (ofTerm < term || (ofTerm == term && atNanos - contactNanos <= 0)) {
            return;
        }
        double kept = Math.pow(0.5, (now - agedNanos) / HALF_LIFE_NANOS);
        // All responses that one pause has delayed count once.
        boolean counts = ofTerm == term && connected.getAsBoolean() && contactNanos - longestEndNanos >= 0;
        double silence = counts ? (double) Math.min(now - contactNanos, SILENCE_NANOS_MAX) : 0;
        repeatedNanos = Math.max(kept * repeatedNanos, Math.min(kept * longestNanos, silence));
        longestNanos *= kept;
        lateCount = kept * lateCount + (silence > LATE_NANOS ? 1 : 0);
        leading = asLeader;
        if (silence > longestNanos) {
            longestNanos = silence;
            longestEndNanos = now;
        }
        agedNanos = now;
        term = ofTerm;
        contactNanos = atNanos;
        connected = open;
    }

    /** Returns the timeout, given the configured one. */
    synchronized int millis(int configured) {
        double silence = repeatedNanos / 1e6;
        // A cold node has shorter silences too. They are no danger, and must not delay a failover.
        boolean slow = 2 * silence > configured && connected.getAsBoolean();
        // A longer lease delays no election, but a follower's longer wait does.
        boolean worthWaiting = slow && (leading || lateCount >= LASTING_COUNT || largeSite.getAsBoolean());
        return worthWaiting ? (int) Math.min(MARGIN * silence, (double) STRETCH_MAX * configured) : configured;
    }
}
