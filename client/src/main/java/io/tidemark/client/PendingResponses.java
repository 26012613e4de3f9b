package io.tidemark.client;

import io.tidemark.core.protocol.RemotingCommand;
import java.nio.channels.ClosedChannelException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The in-flight requests of one connection, keyed by opaque. Thread-safe. */
final class PendingResponses {

    private final Map<Integer, CompletableFuture<RemotingCommand>> byOpaque = new ConcurrentHashMap<>();

    private final AtomicReference<@Nullable Throwable> end = new AtomicReference<>();

    private volatile boolean anyResponse;
    private volatile boolean ended;

    CompletableFuture<RemotingCommand> expect(int opaque) {
        CompletableFuture<RemotingCommand> response = new CompletableFuture<>();
        byOpaque.put(opaque, response);
        return response;
    }

    /** Completes the matching request. A late response, whose request has timed out, is dropped. */
    void complete(RemotingCommand response) {
        anyResponse = true;
        CompletableFuture<RemotingCommand> waiting = byOpaque.remove(response.opaque());
        if (waiting != null) {
            waiting.complete(response);
        }
    }

    /** Returns whether any response has arrived on the connection. */
    boolean hasHadResponse() {
        return anyResponse;
    }

    boolean isEmpty() {
        return byOpaque.isEmpty();
    }

    void forget(int opaque) {
        byOpaque.remove(opaque);
    }

    /** Records why the connection is closing. Only the first cause is kept, because later ones follow from it. */
    void endsBy(Throwable cause) {
        end.compareAndSet(null, cause);
    }

    /** Returns why the connection closed or is closing. */
    Throwable end() {
        Throwable known = end.get();
        return known == null ? new ClosedChannelException() : known;
    }

    /** Returns whether {@link #failAll} has been called. */
    boolean hasEnded() {
        return ended;
    }

    /** Fails all pending requests after the connection has closed. */
    void failAll() {
        ended = true;
        Throwable cause = end();
        byOpaque.values().forEach(response -> response.completeExceptionally(cause));
    }
}
