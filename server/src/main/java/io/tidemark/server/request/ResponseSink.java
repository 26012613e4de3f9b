package io.tidemark.server.request;

import io.tidemark.raft.Watch;
import java.util.function.Supplier;

/** Receives completed exchanges and delivers their responses. */
@FunctionalInterface
public interface ResponseSink {

    /** Accepts an exchange whose response is ready. Called once per exchange, on any thread. */
    void completed(RequestExchange exchange);

    /**
     * Starts the watch of an exchange, or rejects the exchange. A connection limits its watches, and cancels them when it
     * closes. Called on the thread that routes the request.
     */
    default void watch(RequestExchange exchange, Supplier<Watch> start) {
        Watch unused = start.get();
    }
}
