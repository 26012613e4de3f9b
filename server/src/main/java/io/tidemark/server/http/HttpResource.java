package io.tidemark.server.http;

import io.tidemark.core.protocol.InvalidFieldException;
import java.io.IOException;

/** A read-only resource at an HTTP path. Called on a listener thread, which it may block for a bounded time. */
@FunctionalInterface
public interface HttpResource {

    /**
     * Sends exactly one response.
     *
     * @throws InvalidFieldException if part of the request is invalid; the error response names it
     * @throws IOException if the client has disconnected
     */
    void get(HttpRequest request, HttpReply reply) throws IOException;
}
