package io.tidemark.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A listener whose result a test can await. */
public final class RecordingRead<T> implements ReadListener<T> {

    private final CompletableFuture<Optional<StoreFailure>> outcome = new CompletableFuture<>();
    private volatile @Nullable T result;
    private volatile long revision;

    @Override
    public void completed(long at, T value) {
        revision = at;
        result = value;
        outcome.complete(Optional.empty());
    }

    @Override
    public void failed(StoreFailure failure) {
        outcome.complete(Optional.of(failure));
    }

    public boolean isDone() {
        return outcome.isDone();
    }

    public T awaitResult() {
        assertThat(outcome.orTimeout(30, TimeUnit.SECONDS).join()).isEmpty();
        return Objects.requireNonNull(result);
    }

    public long awaitRevision() {
        awaitResult();
        return revision;
    }

    public StoreFailure awaitFailure() {
        return outcome.orTimeout(30, TimeUnit.SECONDS).join().orElseThrow();
    }
}
