package io.tidemark.client;

import org.jspecify.annotations.Nullable;

/**
 * A change may or may not have been applied, and may still be applied later: the connection broke, the deadline passed,
 * or the leader was lost after proposing. A commit is safe to retry unless a newer one was made meanwhile.
 *
 * <p>The cause, if present, is the reason why no response arrived.
 */
public final class OutcomeUnknownException extends TidemarkException {

    private static final long serialVersionUID = 1L;

    OutcomeUnknownException(String message) {
        super(message, null);
    }

    OutcomeUnknownException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    @Override
    OutcomeUnknownException copy(String message, @Nullable Throwable cause) {
        return new OutcomeUnknownException(message, cause);
    }
}
