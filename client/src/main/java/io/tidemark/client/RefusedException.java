package io.tidemark.client;

import org.jspecify.annotations.Nullable;

/** The node rejected the request in its current state; the message says why. Nothing was changed. */
public sealed class RefusedException extends TidemarkException permits ConditionFailedException, FencedException {

    private static final long serialVersionUID = 1L;

    /** @param message the cause and the remedy */
    public RefusedException(String message) {
        super(message, null);
    }

    @Override
    RefusedException copy(String message, @Nullable Throwable cause) {
        return new RefusedException(message);
    }
}
