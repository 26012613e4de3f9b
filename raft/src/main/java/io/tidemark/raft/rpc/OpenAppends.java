package io.tidemark.raft.rpc;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The requests with entries whose responses one follower's replicator has not handled yet. Thread-safe.
 *
 * <p>A replicator sends all that it can, up to a window that is much larger than {@link #FEW}. So while few requests are open, the
 * follower has been sent the whole log, and a response makes the replicator read nothing from the disk. The event loop then handles the
 * response itself, which saves a thread's wake-up.
 */
final class OpenAppends {

    static final int FEW = 16;

    private final AtomicInteger open = new AtomicInteger();

    void sent() {
        open.incrementAndGet();
    }

    /** Handles a request's response or failure, either at once or on the replicator's executor. */
    void ended(boolean isSuccess, Executor replicator, Runnable handler) {
        Executor executor = isSuccess && open.get() <= FEW ? Runnable::run : replicator;
        executor.execute(() -> {
            try {
                handler.run();
            } finally {
                open.decrementAndGet();
            }
        });
    }
}
