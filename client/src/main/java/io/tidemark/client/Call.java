package io.tidemark.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * What a method of the client asks for, before the {@link AdmissionControl} has let it in.
 *
 * @param positions how much room it takes while it waits
 * @param deadline how long it may take, from when it comes to the door
 * @param changes whether something may have been changed when nobody waits for the answer any longer
 * @param work sends it; is given its deadline by {@link System#nanoTime}
 */
record Call<T>(int positions, Duration deadline, boolean changes, LongFunction<CompletableFuture<T>> work) {

    /** The same call, whose answer is made of this one's. */
    <U> Call<U> map(Function<T, U> answer) {
        return new Call<>(
                positions, deadline, changes, until -> work.apply(until).thenApply(answer));
    }

    /** Makes one, or finds that no node would take it. */
    @FunctionalInterface
    interface Maker<T> {

        Call<T> make() throws InvalidRequestException;
    }
}
