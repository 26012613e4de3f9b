package io.tidemark.server.request;

/** Who waits for the answer of an exchange. */
@FunctionalInterface
public interface ResponseSink {

    /** Takes an exchange whose answer is ready. Any thread, once for each exchange. */
    void answered(RequestExchange exchange);
}
