package io.tidemark.broker.sync;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Lets one thread sleep until its deadline or an event. It has a flag, because any wait for a response uses up an {@code unpark}. */
public final class Sleeper {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private volatile @Nullable Thread thread;
    private volatile boolean woken;

    /** Ends the current sleep, or prevents the next one. Thread-safe. */
    void wake() {
        if (!woken) {
            woken = true;
            LockSupport.unpark(thread);
        }
    }

    void sleep(long millis) {
        thread = Thread.currentThread();
        if (!woken) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
        }
        woken = false;
    }

    /** Polls a condition that has no event, and returns whether it has held in time. */
    public static boolean await(BooleanSupplier condition, long timeoutNanos) {
        for (long start = System.nanoTime(); !condition.getAsBoolean(); LockSupport.parkNanos(POLL_NANOS)) {
            if (System.nanoTime() - start >= timeoutNanos) {
                return false;
            }
        }
        return true;
    }
}
