package io.tidemark.raft;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Passes {@link AdminRequest.FormCluster} to a node whose store is not open yet. The starting thread publishes its
 * state here, and a request gets its response from that state without blocking. Thread-safe.
 */
public final class BootstrapGate {

    /** How long a request stays valid. The command repeats it, so an abandoned command bootstraps nothing later. */
    static final Duration REQUEST_LIFETIME = Duration.ofSeconds(5);

    private final LongSupplier nanoClock;

    private volatile long expiresNanos;
    private volatile Consumer<AdminListener> response =
            listener -> listener.completed(false, "the node is starting and has not checked its data directory yet");

    public BootstrapGate(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.expiresNanos = nanoClock.getAsLong();
    }

    /** Requests a bootstrap, and reports its state. */
    public void request(AdminListener listener) {
        response.accept(listener);
    }

    /** Whether an operator is requesting a bootstrap at this node. */
    public boolean isRequested() {
        return nanoClock.getAsLong() - expiresNanos < 0;
    }

    /** Accepts requests from now on; {@code progress} says what the bootstrap still needs. */
    public void accept(String progress) {
        response = listener -> {
            expiresNanos = nanoClock.getAsLong() + REQUEST_LIFETIME.toNanos();
            listener.completed(false, progress);
        };
    }

    /** Rejects requests from now on. */
    public void reject(String why) {
        close(listener -> listener.failed(new StoreFailure(FailureKind.REFUSED, why)));
    }

    /** Reports requests as complete from now on. */
    public void clusterExists(String clusterId) {
        close(listener -> reportExisting(clusterId, listener));
    }

    static void reportExisting(String clusterId, AdminListener listener) {
        listener.completed(true, "cluster " + clusterId + " exists");
    }

    private void close(Consumer<AdminListener> newResponse) {
        response = newResponse;
        expiresNanos = nanoClock.getAsLong();
    }
}
