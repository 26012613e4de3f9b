package io.tidemark.client;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A request that is retried until its deadline. Every request is retried after a transient rejection; one that is safe to
 * repeat is also retried after a missing response. Accessed only by the network thread.
 */
final class RetriedRequest<T> implements Runnable {

    private final Request request;
    private final NodeResponse.Reader<T> reader;
    private final long deadlineNanos;
    private final long answerWaitNanos;
    private final EventLoop loop;
    private final Route route;
    private final Backoff backoff;
    private final CompletableFuture<T> result;

    private boolean inFlight;
    private @Nullable TidemarkException rejection;

    RetriedRequest(
            Request request,
            NodeResponse.Reader<T> reader,
            long deadlineNanos,
            long answerWaitNanos,
            EventLoop loop,
            Route route,
            Backoff backoff,
            CompletableFuture<T> result) {
        this.request = request;
        this.reader = reader;
        this.deadlineNanos = deadlineNanos;
        this.answerWaitNanos = answerWaitNanos;
        this.loop = loop;
        this.route = route;
        this.backoff = backoff;
        this.result = result;
    }

    /** Sends the request now, or as soon as a connection is available. */
    @Override
    public void run() {
        if (result.isDone()) {
            return;
        }
        RemotingChannel connection = route.current();
        if (connection == null) {
            route.whenFound(this);
            return;
        }
        // A change that cannot be retried may take longer than a read, so it waits until its deadline.
        long limit = request.mayBeRepeated() ? answerWaitNanos : Math.max(1, deadlineNanos - System.nanoTime());
        inFlight = true;
        CompletableFuture<T> unused = connection
                .ask(request, reader, limit)
                .whenComplete(FaultLog.logging((response, failure) -> {
                    inFlight = false;
                    if (failure == null) {
                        result.complete(response);
                    } else if (failure instanceof BusyException busy) {
                        again(busy);
                    } else if (failure instanceof UnavailableException unavailable) {
                        if (request.isServedByAnyNode()) {
                            route.leave(connection); // another node may serve it, even without a leader
                        } else {
                            route.unavailable(connection, unavailable);
                        }
                        again(unavailable);
                    } else if (failure instanceof OutcomeUnknownException unknown && request.mayBeRepeated()) {
                        // No cause means that the node itself responded, so its connection is still usable.
                        if (unknown.getCause() != null) {
                            route.leave(connection);
                        }
                        again(unknown);
                    } else if (rejection instanceof OutcomeUnknownException earlier) {
                        result.completeExceptionally(new OutcomeUnknownException(
                                "an attempt may have been applied before the retry was rejected: "
                                        + failure.getMessage(),
                                earlier));
                    } else {
                        result.completeExceptionally(failure);
                    }
                }));
    }

    private void again(TidemarkException why) {
        // Keep an unknown outcome: a later rejection does not prove that the earlier attempt was not applied.
        if (!(rejection instanceof OutcomeUnknownException)) {
            rejection = why;
        }
        if (!result.isDone()) {
            ScheduledFuture<?> unused = loop.schedule(this, backoff.nextNanos(), TimeUnit.NANOSECONDS);
        }
    }

    /** Fails the request because its deadline has passed or the client is closed. */
    void end(String why) {
        route.forget(this);
        TidemarkException last = rejection != null || inFlight
                ? rejection
                : route.whyUnreachable().orElse(null);
        if (inFlight && request.changes()) {
            result.completeExceptionally(new OutcomeUnknownException(why + " before the response"));
        } else if (last instanceof OutcomeUnknownException) {
            result.completeExceptionally(new OutcomeUnknownException(why + ": " + last.getMessage(), last));
        } else if (last instanceof BusyException) {
            result.completeExceptionally(new BusyException(why + ": " + last.getMessage()));
        } else if (last != null) {
            result.completeExceptionally(new UnavailableException(why + ": " + last.getMessage(), last));
        } else {
            result.completeExceptionally(new UnavailableException(
                    why + (inFlight ? " before the response" : " before the request was sent")));
        }
    }
}
