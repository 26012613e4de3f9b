package io.tidemark.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Lets requests in, each within its deadline and only while there is room, and hands their answers out: to threads that
 * wait, or as futures. Any thread.
 */
final class AdmissionControl {

    private final WaitingPositions waiting;
    private final AnswerThread answers;

    AdmissionControl(WaitingPositions waiting, AnswerThread answers) {
        this.waiting = waiting;
        this.answers = answers;
    }

    /** Starts a request without waiting for anything; one that no node would take has failed at once. */
    <T> CompletableFuture<T> start(Call.Maker<T> maker) {
        try {
            Call<T> call = maker.make();
            answers.requireRoom();
            waiting.take(call.positions());
            return answers.handOut(
                    call.positions(),
                    run(call, System.nanoTime() + call.deadline().toNanos()));
        } catch (TidemarkException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Starts a request, when there is room for it, and waits for its answer. */
    <T> T await(Call<T> call) throws TidemarkException {
        long deadlineNanos = System.nanoTime() + call.deadline().toNanos();
        waiting.await(call.positions(), deadlineNanos);
        try {
            return run(call, deadlineNanos).get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TidemarkException answered) {
                throw answered.thrownHere();
            }
            throw new IllegalStateException("a request ended unexpectedly", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw call.changes()
                    ? new OutcomeUnknownException("interrupted while waiting for the answer", e)
                    : new UnavailableException("interrupted while waiting for the answer", e);
        }
    }

    /** The answer comes once its room is given back, so that whoever has it may ask again at once. */
    private <T> CompletableFuture<T> run(Call<T> call, long deadlineNanos) {
        CompletableFuture<T> begun;
        try {
            begun = call.work().apply(deadlineNanos);
        } catch (RuntimeException e) {
            waiting.giveBack(call.positions());
            throw e;
        }
        return begun.whenComplete((answer, failure) -> waiting.giveBack(call.positions()));
    }
}
