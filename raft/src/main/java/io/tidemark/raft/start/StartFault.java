package io.tidemark.raft.start;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Holds the reason why startup failed. JRaft's storage interfaces can only return false from {@code init}, so they
 * leave the reason here for the code that starts the node. Thread-safe.
 */
public final class StartFault {

    private final AtomicReference<StoreStartException> first = new AtomicReference<>();

    /** Records the reason unless one is already recorded. Later failures are usually consequences of the first. */
    public void report(StoreStartException reason) {
        first.compareAndSet(null, reason);
    }

    /** The first reason that was reported. */
    public Optional<StoreStartException> reason() {
        return Optional.ofNullable(first.get());
    }
}
