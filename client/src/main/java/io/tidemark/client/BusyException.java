package io.tidemark.client;

import org.jspecify.annotations.Nullable;

/** The node or this client is overloaded. Nothing was proposed; retry after a short delay. */
public final class BusyException extends TidemarkException {

    private static final long serialVersionUID = 1L;

    BusyException(String message) {
        super(message, null);
    }

    @Override
    BusyException copy(String message, @Nullable Throwable cause) {
        return new BusyException(message);
    }
}
