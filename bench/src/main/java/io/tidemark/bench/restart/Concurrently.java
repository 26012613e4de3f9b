package io.tidemark.bench.restart;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs a blocking task for several inputs at the same time. */
final class Concurrently {
    interface Task<T, R> {
        R run(T input) throws Exception;
    }

    private Concurrently() {}

    /** Waits for all tasks, and returns their results in the order of the inputs. */
    static <T, R> List<R> map(List<T> inputs, int threads, Task<T, R> task)
            throws InterruptedException, ExecutionException {
        List<Callable<R>> calls =
                inputs.stream().<Callable<R>>map(input -> () -> task.run(input)).toList();
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            List<R> results = new ArrayList<>();
            for (Future<R> result : pool.invokeAll(calls)) {
                results.add(result.get());
            }
            return results;
        } finally {
            pool.shutdownNow();
        }
    }
}
