package io.tidemark.testkit.load;

import io.tidemark.testkit.cluster.ClusterNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The threads of a set of clients. One thread owns this object. */
public final class ClientThreads {

    private final List<Thread> threads = new ArrayList<>();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    /** Starts a client. */
    public void start(String name, Runnable client) {
        Thread thread = new Thread(client, name);
        threads.add(thread);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((failed, cause) -> failure.compareAndSet(null, cause));
        thread.start();
    }

    /** Returns whether a client ended with an unexpected exception. */
    public boolean hasFailed() {
        return failure.get() != null;
    }

    /**
     * Waits until all threads have ended.
     *
     * @throws IllegalStateException if one is still running, or has failed
     */
    public void join() {
        for (Thread thread : threads) {
            try {
                thread.join(ClusterNode.PATIENCE.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            if (thread.isAlive()) {
                throw new IllegalStateException(thread + " has not ended");
            }
        }
        Throwable failed = failure.get();
        if (failed != null) {
            throw new IllegalStateException("a client failed", failed);
        }
    }
}
