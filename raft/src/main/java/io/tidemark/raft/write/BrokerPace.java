package io.tidemark.raft.write;

import io.tidemark.table.OffsetTable;
import java.time.Duration;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Decides how long brokers should pause between their writes. A broker's changes coalesce meanwhile, so a longer pause
 * means less work and older offsets. The pause grows with the number of brokers, and while writes wait. Thread-safe.
 */
public final class BrokerPace {
    private static final long MILLIS = 1_000_000;

    /** Bounds on the time between two rounds of replication, which is otherwise a fifth of the pause. */
    static final long ROUND_NANOS_MIN = 5 * MILLIS;

    private static final long ROUND_NANOS_MAX = 20 * MILLIS;

    /** Keeps a site at 2,000 writes a second. Up to 50 brokers, the plug-in's own pause of 25 ms is longer. */
    private static final long USUAL_NANOS_PER_BROKER = MILLIS / 2;

    private static final int SMALL_SITE_BROKERS = 50;
    private static final long USUAL_NANOS_MAX = 200 * MILLIS;

    /**
     * The slowdown doubles each second while writes wait for longer than a target, and halves each second otherwise. The target is
     * higher above this slowdown, so that a mild lack of CPU time leaves offsets less than a second old.
     */
    private static final double MILD_SLOWDOWN = 3;

    private static final long MILD_WAITING_NANOS = 150 * MILLIS;
    private static final long SEVERE_WAITING_NANOS = 500 * MILLIS;

    /** Keeps a slow disk from delaying a few brokers, which cannot be the cause. */
    private static final double SLOWDOWN_MAX = 30;

    /** Well below the 5 s of silence after which another master may take the claim. */
    private static final long PAUSE_NANOS_MAX = 3_000 * MILLIS;

    private static final long SAMPLE_NANOS = 100 * MILLIS;

    private final IntSupplier brokers;
    private final LongSupplier waitingNanos;
    private final LongConsumer spaceRounds;
    private final LongSupplier nanoTime;

    private long sampledNanos;
    private double slowdown = 1;
    private Duration pause = Duration.ZERO;

    /**
     * @param brokers counts the brokers that write
     * @param waitingNanos see {@link OffsetCommitBatcher#waitingNanos}
     * @param spaceRounds see {@link OffsetCommitBatcher#spaceRounds}
     */
    public BrokerPace(IntSupplier brokers, LongSupplier waitingNanos, LongConsumer spaceRounds, LongSupplier nanoTime) {
        this.brokers = brokers;
        this.waitingNanos = waitingNanos;
        this.spaceRounds = spaceRounds;
        this.nanoTime = nanoTime;
        sampledNanos = nanoTime.getAsLong() - SAMPLE_NANOS;
    }

    /** Whether the brokers are so many that they pause for longer than by themselves. */
    public static boolean isLargeSite(OffsetTable table) {
        return activeBrokers(table) > SMALL_SITE_BROKERS;
    }

    /** Counts the claims that were written under in the table's last ten seconds. */
    public static int activeBrokers(OffsetTable table) {
        return table.claimsActiveSince(table.summary().timeMillis() - 10_000);
    }

    /** Returns the shortest time between the starts of two writes of one broker. */
    public synchronized Duration pause() {
        long elapsed = nanoTime.getAsLong() - sampledNanos;
        if (elapsed >= SAMPLE_NANOS) {
            sampledNanos += elapsed;
            long waiting = waitingNanos.getAsLong();
            double limit =
                    waiting > SEVERE_WAITING_NANOS ? SLOWDOWN_MAX : waiting > MILD_WAITING_NANOS ? MILD_SLOWDOWN : 1;
            slowdown = slowdown < limit
                    ? Math.min(limit, slowdown * Math.pow(2, Math.min(elapsed, waiting) / 1e9))
                    : Math.max(limit, slowdown / Math.pow(2, elapsed / 1e9));
            long usualNanos = Math.min(USUAL_NANOS_MAX, USUAL_NANOS_PER_BROKER * brokers.getAsInt());
            long nanos = Math.min(PAUSE_NANOS_MAX, Math.round(slowdown * usualNanos));
            pause = Duration.ofNanos(nanos);
            spaceRounds.accept(Math.max(ROUND_NANOS_MIN, Math.min(ROUND_NANOS_MAX, nanos / 5)));
        }
        return pause;
    }
}
