package io.tidemark.raft.node;

import io.tidemark.raft.thread.Threads;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs a group's callbacks, and never rejects one. JRaft's default pool rejects under load, and a rejected wake-up stops
 * replication to a peer permanently (sofa-jraft #1271).
 *
 * <p>The thread that appends a leader's entries runs its own tasks, which saves a thread's wake-up for each entry and follower. They
 * make the replicators that wait at the log's end send entries that are still in memory. The thread holds the node's lock and takes a
 * replicator's, in the same order as a leader that steps down.
 */
final class ClosurePool extends ThreadPoolExecutor {

    /** How JRaft's name of the appending thread begins. */
    static final String APPENDING_THREAD = "JRaft-NodeImpl-Disruptor-";

    private static final int THREADS = 4;

    /** False during a task too, because a replicator submits tasks while it holds the log's lock. */
    private static final ThreadLocal<Boolean> RUNS_OWN_TASKS =
            ThreadLocal.withInitial(() -> Thread.currentThread().getName().startsWith(APPENDING_THREAD));

    ClosurePool() {
        super(
                THREADS,
                THREADS,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(),
                Threads.factory("tidemark-jraft-closures"));
        allowCoreThreadTimeOut(true);
    }

    @Override
    public void execute(Runnable task) {
        if (!RUNS_OWN_TASKS.get()) {
            super.execute(task);
            return;
        }
        RUNS_OWN_TASKS.set(false);
        try {
            task.run();
        } finally {
            RUNS_OWN_TASKS.set(true);
        }
    }
}
