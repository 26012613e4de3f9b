package io.tidemark.server.request;

import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.RemotingCommand;

/** Handles the requests with one request code. Called on event loops, so it must not block. */
@FunctionalInterface
public interface RequestHandler {

    /**
     * Completes the exchange now, or arranges for it to be completed later.
     *
     * @param request the request, which can be as large as 16 MiB. Asynchronous work must therefore copy the parts that
     *     it needs, and must not retain the request
     * @throws InvalidFieldException if a field is missing or invalid. Thrown only before the request has had any
     *     effect. The error response names the field
     */
    void handle(RemotingCommand request, RequestExchange exchange);
}
