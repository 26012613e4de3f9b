package io.tidemark.server.remoting;

import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Runs a task once, however often it is handed over meanwhile, when the calling worker has read what has come on all of its
 * connections; on any other thread at once.
 */
final class AfterReadExecutor implements Executor {

    private final EventLoopGroup workers;

    /** What the calling worker has yet to run. */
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
