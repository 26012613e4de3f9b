package io.tidemark.server.remoting;

import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Defers a task until the calling event loop has finished its current round of reads on all its connections. A task
 * that is submitted several times in one round runs once. On any other thread, the task runs immediately.
 */
final class AfterReadExecutor implements Executor {

    private final EventLoopGroup workers;

    /** Tasks that the calling event loop has scheduled and not yet run. */
    private final FastThreadLocal<Set<Runnable>> due = new FastThreadLocal<>() {
        @Override
        protected Set<Runnable> initialValue() {
            return new HashSet<>();
        }
    };

    AfterReadExecutor(EventLoopGroup workers) {
        this.workers = workers;
    }

    @Override
    public void execute(Runnable task) {
        for (EventExecutor worker : workers) {
            if (worker.inEventLoop()) {
                afterReadingOf(worker, task);
                return;
            }
        }
        task.run();
    }

    private void afterReadingOf(EventExecutor worker, Runnable task) {
        Set<Runnable> tasks = due.get();
        if (tasks.add(task)) {
            worker.execute(() -> {
                tasks.remove(task);
                task.run();
            });
        }
    }
}
