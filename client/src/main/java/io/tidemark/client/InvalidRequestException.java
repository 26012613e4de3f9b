package io.tidemark.client;

import org.jspecify.annotations.Nullable;

/** The request is invalid; the message names the field. Nothing was proposed, and a retry will not help. */
public final class InvalidRequestException extends TidemarkException {

    private static final long serialVersionUID = 1L;

    InvalidRequestException(String message) {
        super(message, null);
    }

    InvalidRequestException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    @Override
    InvalidRequestException copy(String message, @Nullable Throwable cause) {
        return new InvalidRequestException(message, cause);
    }
}
