package io.tidemark.core.protocol;

import org.jspecify.annotations.Nullable;

/** Signals bytes that are not a valid frame. The rest of the stream cannot be trusted, so the connection is closed. */
public final class MalformedFrameException extends Exception {

    private static final long serialVersionUID = 1L;

    MalformedFrameException(String message) {
        super(message);
    }

    MalformedFrameException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
