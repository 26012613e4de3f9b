package io.tidemark.broker.sync;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Lets one thread sleep until its deadline or an event. It has a flag, because any wait for a response uses up an {@code unpark}. */
final class Sleeper {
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
}
