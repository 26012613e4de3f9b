package io.tidemark.server.request;

import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.RemotingCommand;

/** Handles the requests with one request code. Called on event loops, so it must not block. */
@FunctionalInterface
public interface RequestHandler {

    /**
     * Completes the exchange now, or arranges for it to be completed later.
     *
     * @param request up to 16 MiB; asynchronous work must copy what it needs and not retain the request
     * @throws InvalidFieldException if a field is missing or invalid and nothing was done; the error response names the
     *     field
     */
    void handle(RemotingCommand request, RequestExchange exchange);
}
