package io.tidemark.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Admits requests while the client has capacity, starts their deadlines, and delivers their results to blocked threads
 * or futures. Thread-safe.
 */
final class AdmissionControl {

    private final WaitingPositions waiting;
    private final ResponseThread responseThread;

    AdmissionControl(WaitingPositions waiting, ResponseThread responseThread) {
        this.waiting = waiting;
        this.responseThread = responseThread;
    }

    /** Starts a request without blocking. The future fails at once if the request is invalid or the client is full. */
    <T> CompletableFuture<T> start(Call.Maker<T> maker) {
        try {
            Call<T> call = maker.make();
            responseThread.requireCapacity();
            waiting.take(call.positions());
            return responseThread.handOut(
                    call.positions(),
                    run(call, System.nanoTime() + call.deadline().toNanos()));
        } catch (TidemarkException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Waits for capacity, starts the request and waits for its result. */
    <T> T await(Call<T> call) throws TidemarkException {
        long deadlineNanos = System.nanoTime() + call.deadline().toNanos();
        waiting.await(call.positions(), deadlineNanos);
        return resultOf(call, run(call, deadlineNanos));
    }

    /** As {@link #await}, for a long poll. It takes no capacity, so closing the client does not wait for it. */
    <T> T awaitUncounted(Call<T> call) throws TidemarkException {
        return resultOf(
                call, call.work().apply(System.nanoTime() + call.deadline().toNanos()));
    }

    private static <T> T resultOf(Call<T> call, CompletableFuture<T> result) throws TidemarkException {
        try {
            return result.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TidemarkException reported) {
                throw reported.thrownHere();
            }
            throw new IllegalStateException("a request ended unexpectedly", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw call.changes()
                    ? new OutcomeUnknownException("interrupted while waiting for the response", e)
                    : new UnavailableException("interrupted while waiting for the response", e);
        }
    }

    /** Runs a call. Releases its capacity before completing the future, so the caller can send again at once. */
    private <T> CompletableFuture<T> run(Call<T> call, long deadlineNanos) {
        CompletableFuture<T> begun;
        try {
            begun = call.work().apply(deadlineNanos);
        } catch (RuntimeException e) {
            waiting.release(call.positions());
            throw e;
        }
        return begun.whenComplete((response, failure) -> waiting.release(call.positions()));
    }
}
