package io.tidemark.client;

import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The daemon thread that completes the application's futures, in response order. It starts with the first response.
 * Application callbacks run here and not on the network thread, so a callback that blocks delays other futures but not
 * connections, deadlines or blocking calls.
 */
final class ResponseThread implements AutoCloseable {

    /** How long {@link #close} waits for callbacks that are still running. */
    private static final Duration LAST_RESPONSES = Duration.ofSeconds(1);

    private final EventExecutor executor =
            new DefaultEventExecutor(new DefaultThreadFactory("tidemark-client-answers", true));

    private final int positionsMax;

    /** Number of positions in the results that are queued for this thread. */
    private final AtomicInteger positionsWaiting = new AtomicInteger();

    /**
     * Creates the executor without starting its thread.
     *
     * @param positionsMax the number of queued positions at which {@link #requireCapacity} fails
     */
    ResponseThread(int positionsMax) {
        this.positionsMax = positionsMax;
    }

    /**
     * Checks that the queue of results has capacity. Must be called before each asynchronous request.
     *
     * @throws BusyException if callbacks consume results more slowly than the application sends requests
     */
    void requireCapacity() throws BusyException {
        int waiting = positionsWaiting.get();
        if (waiting >= positionsMax) {
            throw new BusyException(
                    "too many results are queued behind a slow callback of an earlier future, nothing was sent:"
                            + " answeredPositions=" + waiting + " of " + positionsMax);
        }
    }

    /** Returns a future for the application, completed on this thread. Cancelling it does not cancel the request. */
    <T> CompletableFuture<T> handOut(int positions, CompletableFuture<T> result) {
        HandedOut<T> seen = new HandedOut<>(executor);
        CompletableFuture<T> unused = result.whenComplete((value, failure) -> {
            positionsWaiting.addAndGet(positions);
            execute(() -> {
                positionsWaiting.addAndGet(-positions);
                seen.end(value, failure);
            });
        });
        return seen;
    }

    private void execute(Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException e) {
            // The client was closed concurrently. Run the task here, so that every future completes.
            task.run();
        }
    }

    /** Delivers the queued results and stops the thread. */
    @Override
    public void close() {
        Future<?> ended = executor.shutdownGracefully(0, LAST_RESPONSES.toMillis(), TimeUnit.MILLISECONDS);
        if (!executor.inEventLoop()) {
            ended.awaitUninterruptibly(LAST_RESPONSES.toMillis());
        }
    }

    /**
     * A future that throws if it is awaited on the thread that must complete it, which would deadlock. Its dependent
     * futures do the same.
     */
    private static final class HandedOut<T> extends CompletableFuture<T> {

        private final EventExecutor executor;

        HandedOut(EventExecutor executor) {
            this.executor = executor;
        }

        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            return new HandedOut<>(executor);
        }

        void end(T value, @Nullable Throwable failure) {
            if (failure == null) {
                complete(value);
            } else {
                Throwable cause = failure instanceof CompletionException ? failure.getCause() : null;
                completeExceptionally(cause == null ? failure : cause);
            }
        }

        @Override
        public T get() throws InterruptedException, ExecutionException {
            requireMayWait();
            return super.get();
        }

        @Override
        public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
            requireMayWait();
            return super.get(timeout, unit);
        }

        @Override
        public T join() {
            requireMayWait();
            return super.join();
        }

        private void requireMayWait() {
            if (!isDone() && executor.inEventLoop()) {
                throw new IllegalStateException(
                        "a callback must not wait for another future of this client, because the same "
                                + "thread completes both; use thenCompose, the blocking method (without Async), "
                                + "or your own executor");
            }
        }
    }
}
