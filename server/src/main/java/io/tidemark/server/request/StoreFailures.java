package io.tidemark.server.request;

import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.raft.StoreFailure;

/** Maps store failures to protocol errors. */
public final class StoreFailures {

    private StoreFailures() {}

    /** Completes the exchange with the failure's error kind and remark. */
    public static void respond(RequestExchange exchange, StoreFailure failure) {
        ErrorKind kind = switch (failure.kind()) {
            case BUSY -> ErrorKind.BUSY;
            case UNAVAILABLE -> ErrorKind.UNAVAILABLE;
            case OUTCOME_UNKNOWN -> ErrorKind.OUTCOME_UNKNOWN;
            case NO_SPACE -> ErrorKind.NO_SPACE;
            case TOO_LARGE -> ErrorKind.TOO_LARGE;
            case HELD -> ErrorKind.HELD;
            case FENCED -> ErrorKind.FENCED;
            case CONDITION_FAILED -> ErrorKind.CONDITION_FAILED;
            case REFUSED -> ErrorKind.REFUSED;
        };
        exchange.fail(kind, failure.remark());
    }
}
