package io.tidemark.client;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Sends reads and administrative requests, without batching. Any thread may submit a request; everything else runs on
 * the network thread.
 */
final class RequestSender {

    private static final String CLOSED = "the client was closed, nothing was sent";

    private final long answerWaitNanos;
    private final EventLoop loop;
    private final Route route;
    private final RandomGenerator random;

    /** For each unfinished request, a callback that fails it with the given reason. */
    private final Set<Consumer<String>> awaitingResponse = new HashSet<>();

    /** Set when the client is closed. Later requests fail at once. */
    private boolean closed;

    RequestSender(ClientOptions options, EventLoop loop, Route route, RandomGenerator random) {
        this.answerWaitNanos = options.answerWait().toNanos();
        this.loop = loop;
        this.route = route;
        this.random = random;
    }

    <T> CompletableFuture<T> ask(Request request, NodeResponse.Reader<T> reader, long deadlineNanos) {
        CompletableFuture<T> result = new CompletableFuture<>();
        execute(
                result,
                () -> start(
                        new RetriedRequest<>(
                                request,
                                reader,
                                deadlineNanos,
                                answerWaitNanos,
                                loop,
                                route,
                                Backoff.ofRequest(random),
                                result),
                        deadlineNanos,
                        result));
        return result;
    }

    /** Sends a request to one specific node, without retries. */
    <T> CompletableFuture<T> askAt(
            ServerAddress node, Request request, NodeResponse.Reader<T> reader, long deadlineNanos) {
        CompletableFuture<T> result = new CompletableFuture<>();
        execute(result, () -> {
            Consumer<String> end =
                    why -> result.completeExceptionally(request.noResponse(why + " before the response"));
            awaitingResponse.add(end);
            CompletableFuture<T> unusedEnd = result.whenComplete((response, failure) -> awaitingResponse.remove(end));
            ServerLink link = route.linkTo(node);
            if (link == null) {
                result.completeExceptionally(
                        new RefusedException("cannot contact " + node + ": the client tracks too many servers"));
                return;
            }
            ScheduledFuture<?> deadline = loop.schedule(
                    () -> result.completeExceptionally(
                            new UnavailableException(link.whyLate("not connected to " + node + " in time"))),
                    deadlineNanos - System.nanoTime(),
                    TimeUnit.NANOSECONDS);
            CompletableFuture<T> asked = link.open().thenCompose(connection -> {
                boolean late = !deadline.cancel(false);
                return late ? result : connection.ask(request, reader, Math.max(1, deadlineNanos - System.nanoTime()));
            });
            CompletableFuture<T> unused = asked.whenComplete(FaultLog.logging((response, failure) -> {
                deadline.cancel(false);
                if (failure == null) {
                    result.complete(response);
                } else {
                    result.completeExceptionally(failure);
                }
            }));
        });
        return result;
    }

    /** Runs the work on the network thread, or fails the result if the client is closed. */
    private void execute(CompletableFuture<?> result, Runnable work) {
        try {
            loop.execute(() -> {
                if (closed) {
                    result.completeExceptionally(new UnavailableException(CLOSED));
                } else {
                    work.run();
                }
            });
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(new UnavailableException(CLOSED, e));
        }
    }

    private <T> void start(RetriedRequest<T> request, long deadlineNanos, CompletableFuture<T> result) {
        if (deadlineNanos - System.nanoTime() <= 0) {
            // The request waited behind an earlier one. Sending it now would only leave its outcome unknown.
            request.end("the deadline passed");
            return;
        }
        Consumer<String> end = request::end;
        awaitingResponse.add(end);
        ScheduledFuture<?> deadline = loop.schedule(
                () -> end.accept("the deadline passed"), deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        CompletableFuture<T> unused = result.whenComplete((response, failure) -> {
            deadline.cancel(false);
            awaitingResponse.remove(end);
        });
        request.run();
    }

    /** Fails every unfinished request when the client is closed. */
    void failAll(String why) {
        closed = true;
        List.copyOf(awaitingResponse).forEach(end -> end.accept(why));
    }
}
