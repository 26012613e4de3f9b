package io.tidemark.server.request;

import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;

/** What a batch may be at most, judged by its bytes before any of them is taken apart. */
public final class BatchBounds {

    /** A command's bound, which the body cannot undercut by much: past it no batch fits one log entry. */
    static final int BODY_BYTES_MAX = 1 << 20;

    private BatchBounds() {}

    public static boolean isTooLarge(RemotingCommand request) {
        return request.body().length > BODY_BYTES_MAX;
    }

    /** Answers a batch that is too large; whether it did. */
    public static boolean refuseTooLarge(RemotingCommand request, RequestExchange exchange) {
        if (!isTooLarge(request)) {
            return false;
        }
        exchange.fail(
                ErrorKind.TOO_LARGE,
                FieldName.BODY + ": bytes=" + request.body().length + ", expected at most " + BODY_BYTES_MAX);
        return true;
    }
}
