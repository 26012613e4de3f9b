package io.tidemark.server.request;

/** Receives completed exchanges and delivers their responses. */
@FunctionalInterface
public interface ResponseSink {

    /** Accepts an exchange whose response is ready. Called once per exchange, on any thread. */
    void answered(RequestExchange exchange);
}
