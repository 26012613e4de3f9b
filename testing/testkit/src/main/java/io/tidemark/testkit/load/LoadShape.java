package io.tidemark.testkit.load;

import java.time.Duration;

/**
 * The intensity of a load.
 *
 * @param queuesOfWriter the number of positions that each writer owns
 * @param pause each client's pause between two operations
 * @param inStep whether the clients end their pauses together, in a few groups; many operations then share a log entry, a
 *     flush and a thread's wake-up, which saves CPU time
 */
public record LoadShape(int writers, int readers, int queuesOfWriter, Duration pause, boolean inStep) {

    /** Keeps three newly started nodes busy, and leaves time for a fault on two CPUs. */
    public static final LoadShape STEADY = new LoadShape(6, 3, 16, Duration.ofMillis(4), false);

    /** Leaves no CPU time on a small machine. */
    public static final LoadShape HEAVY = new LoadShape(48, 8, 64, Duration.ZERO, false);

    /** Many operations for little CPU time, so that several clusters can run faults at once. */
    public static final LoadShape CROWDED = new LoadShape(120, 60, 8, Duration.ofMillis(200), true);

    /** Leaves time to start nodes on two CPUs. */
    public static final LoadShape LIGHT = new LoadShape(5, 2, 8, Duration.ofMillis(25), false);

    /** The total rate of connection attempts to a node that is down, which refuses them instantly. */
    private static final int TRIES_PER_SECOND = 1_000;

    /**
     * The same for clients in step. A connection costs more CPU time than an operation, and other clusters share the CPUs.
     */
    private static final int TRIES_PER_SECOND_IN_STEP = 200;

    private static final int PAUSE_AFTER_ERROR_MILLIS_MIN = 10;

    /** What each client waits after an error. */
    Duration pauseAfterError() {
        int tries = inStep ? TRIES_PER_SECOND_IN_STEP : TRIES_PER_SECOND;
        return Duration.ofMillis(Math.max(PAUSE_AFTER_ERROR_MILLIS_MIN, 1_000 * (writers + readers) / tries));
    }
}
