package io.tidemark.history.store;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Spreads the writing of one large sample over time. All nodes begin a sample at the same entry, so at full speed they
 * would all be slow to commit at once. Not thread-safe.
 */
final class SamplePace implements Runnable {

    private static final long WORK_NANOS = Duration.ofMillis(10).toNanos();
    private static final long PAUSE_NANOS = 3 * WORK_NANOS;

    /** Leaves a sample enough time to finish before the next one is due. */
    private static final long PACED_NANOS_MAX = Duration.ofSeconds(20).toNanos();

    private final BooleanSupplier urgent;
    private final LongSupplier nanoTime;
    private final LongConsumer pause;
    private final long startedNanos;
    private long resumedNanos;

    /**
     * @param urgent whether the sample must finish soon
     * @param pause waits for a number of nanoseconds
     */
    SamplePace(BooleanSupplier urgent, LongSupplier nanoTime, LongConsumer pause) {
        this.urgent = urgent;
        this.nanoTime = nanoTime;
        this.pause = pause;
        startedNanos = nanoTime.getAsLong();
        resumedNanos = startedNanos;
    }

    /** Pauses if enough work has been done since the last pause. */
    @Override
    public void run() {
        long now = nanoTime.getAsLong();
        if (now - resumedNanos >= WORK_NANOS && now - startedNanos < PACED_NANOS_MAX && !urgent.getAsBoolean()) {
            pause.accept(PAUSE_NANOS);
            resumedNanos = nanoTime.getAsLong();
        }
    }
}
