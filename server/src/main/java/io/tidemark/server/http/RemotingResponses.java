package io.tidemark.server.http;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.remoting.LocalRequests;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Serves HTTP requests from this node's responses to remoting requests, and maps their errors to HTTP statuses. */
final class RemotingResponses {

    private final LocalRequests requests;

    RemotingResponses(LocalRequests requests) {
        this.requests = requests;
    }

    /** Converts a remoting response to the object that is sent as JSON. */
    @FunctionalInterface
    interface Reader {

        Object read(RemotingCommand response);
    }

    /** Sends a request to this node, and replies with the converted response or its error. */
    void ask(Requester requester, int code, ExtFields fields, HttpReply reply, Reader reader) throws IOException {
        requester.ask(requests, code, fields, reply, response -> {
            if (response.code() == 0) {
                reply.json(200, reader.read(response));
                return;
            }
            ErrorKind kind = AnswerHeader.from(response.extFields()).errorKind();
            String why = Objects.requireNonNullElse(response.remark(), "code " + response.code());
            if (kind == ErrorKind.NO_PERMISSION && !requester.hasCredentials()) {
                reply.unauthorized(why); // an account may have more permissions than anonymous
            } else {
                reply.error(status(kind), why);
            }
        });
    }

    /** Converts a response's cursor to the API's {@code next}, which is null on the last page. */
    static @Nullable String next(String cursor) {
        return cursor.isEmpty() ? null : cursor;
    }

    private static int status(@Nullable ErrorKind kind) {
        if (kind == null) {
            return 500;
        }
        return switch (kind) {
            case INVALID_FIELD -> 400;
            case NO_PERMISSION -> 403;
            case NOT_FOUND, STALE_NOT_FOUND -> 404;
            case REFUSED -> 409;
            case BUSY, UNAVAILABLE -> 503;
            default -> 500;
        };
    }
}
