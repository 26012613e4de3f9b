package io.tidemark.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * A request prepared by a client method, before {@link AdmissionControl} admits it.
 *
 * @param positions the capacity that it occupies until it completes
 * @param deadline its total time limit, including the wait for admission
 * @param changes whether it may change state, so that abandoning it leaves the outcome unknown
 * @param work sends the request; receives the deadline as a {@link System#nanoTime} value
 */
record Call<T>(int positions, Duration deadline, boolean changes, LongFunction<CompletableFuture<T>> work) {

    /** Returns this call with its result transformed. */
    <U> Call<U> map(Function<T, U> result) {
        return new Call<>(
                positions, deadline, changes, until -> work.apply(until).thenApply(result));
    }

    /** Creates a call, or throws if the request is invalid. */
    @FunctionalInterface
    interface Maker<T> {

        Call<T> make() throws InvalidRequestException;
    }
}
