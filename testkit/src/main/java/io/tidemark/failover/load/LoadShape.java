package io.tidemark.failover.load;

import java.time.Duration;

/**
 * How much the clients do.
 *
 * @param queuesOfWriter how many positions each writer has for itself
 * @param pause what each client waits between two operations
 * @param inStep whether the clients end their pauses together, in a few groups; then many operations share a log entry, a
 *     flush and a thread's waking, and cost less processor time
 */
public record LoadShape(int writers, int readers, int queuesOfWriter, Duration pause, boolean inStep) {

    /** Keeps three young nodes busy and leaves two processors time for an injury. */
    public static final LoadShape STEADY = new LoadShape(6, 3, 16, Duration.ofMillis(4), false);

    /** Many operations for little processor time, so that several clusters can be injured at once. */
    public static final LoadShape CROWDED = new LoadShape(120, 60, 8, Duration.ofMillis(200), true);

    /** Leaves two processors time to start nodes. */
    public static final LoadShape LIGHT = new LoadShape(5, 2, 8, Duration.ofMillis(25), false);

    /** How often all together try to reach a node that is gone, since it refuses connections in no time. */
    private static final int TRIES_PER_SECOND = 1_000;

    /** The same in step: a connection costs more processor time than an operation, and other clusters need that too. */
    private static final int TRIES_PER_SECOND_IN_STEP = 200;

    private static final int PAUSE_AFTER_ERROR_MILLIS_MIN = 10;

    /** What each client waits after an error. */
    Duration pauseAfterError() {
        int tries = inStep ? TRIES_PER_SECOND_IN_STEP : TRIES_PER_SECOND;
        return Duration.ofMillis(Math.max(PAUSE_AFTER_ERROR_MILLIS_MIN, 1_000 * (writers + readers) / tries));
    }
}
