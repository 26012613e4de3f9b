package io.tidemark.rocketmq;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.rocketmq.common.message.MessageQueue;

/**
 * The in-flight commits, including those of queues that the consumer has released. Tracks only the latest commit of
 * each queue, because the client applies a position's commits in order. Thread-safe.
 */
final class CommitsInFlight {

    private final ConcurrentMap<MessageQueue, CompletableFuture<?>> latest = new ConcurrentHashMap<>();

    private final Duration waitMax;

    /** @param waitMax how long to wait for one queue's commit */
    CommitsInFlight(Duration waitMax) {
        this.waitMax = waitMax;
    }

    /** Tracks a commit. Its future {@code end} must never complete exceptionally. */
    void add(MessageQueue mq, CompletableFuture<?> end) {
        if (end.isDone()) {
            // It may have been rejected before it was sent, so keep tracking the previous commit.
            return;
        }
        latest.put(mq, end);
        CompletableFuture<?> unused = end.whenComplete((result, failure) -> latest.remove(mq, end));
    }

    /** Returns whether the queue has a commit in flight. */
    boolean contains(MessageQueue mq) {
        return latest.containsKey(mq);
    }

    /**
     * Waits for this queue's commit, for a bounded time.
     *
     * @return whether the queue has no commit in flight any more
     */
    boolean await(MessageQueue mq) throws InterruptedException {
        CompletableFuture<?> end = latest.get(mq);
        return end == null || endsWithin(end, waitMax.toNanos());
    }

    /** Waits for a commit's future, which never completes exceptionally. */
    static <T> T await(CompletableFuture<T> end) throws InterruptedException {
        try {
            return end.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a commit's future failed unexpectedly", e);
        }
    }

    /**
     * Waits for all in-flight commits, at most until the deadline, a {@link System#nanoTime} value.
     *
     * @return whether all have completed
     */
    boolean awaitAll(long deadlineNanos) throws InterruptedException {
        CompletableFuture<?>[] ends = latest.values().toArray(CompletableFuture<?>[]::new);
        return endsWithin(CompletableFuture.allOf(ends), Math.max(0, deadlineNanos - System.nanoTime()));
    }

    private static boolean endsWithin(CompletableFuture<?> end, long limitNanos) throws InterruptedException {
        try {
            end.get(limitNanos, TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("a commit's future failed unexpectedly", e);
        }
    }

    /** Returns the queues that have a commit in flight. */
    List<MessageQueue> pending() {
        return latest.entrySet().stream()
                .filter(entry -> !entry.getValue().isDone())
                .map(Map.Entry::getKey)
                .toList();
    }
}
