package io.tidemark.server.request;

import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;

/** The size limit of a batch request, checked before its body is decoded. */
public final class BatchBounds {

    /**
     * Maximum size of a batch request's body, in bytes. It equals the size limit of a command. A command is about as
     * large as the request body that it is built from, so a larger batch would not fit in a log entry.
     */
    static final int BODY_BYTES_MAX = 1 << 20;

    private BatchBounds() {}

    public static boolean isTooLarge(RemotingCommand request) {
        return request.body().length > BODY_BYTES_MAX;
    }

    /** Rejects the request if its body is too large, and returns whether it did. */
    public static boolean rejectTooLarge(RemotingCommand request, RequestExchange exchange) {
        if (!isTooLarge(request)) {
            return false;
        }
        exchange.fail(
                ErrorKind.TOO_LARGE,
                FieldName.BODY + ": bytes=" + request.body().length + ", expected at most " + BODY_BYTES_MAX);
        return true;
    }
}
