package io.tidemark.client;

import org.jspecify.annotations.Nullable;

/** There is no leader, no quorum or no node at the address. Nothing was changed; retry, or try another node. */
public final class UnavailableException extends TidemarkException {

    private static final long serialVersionUID = 1L;

    UnavailableException(String message) {
        super(message, null);
    }

    UnavailableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    @Override
    UnavailableException copy(String message, @Nullable Throwable cause) {
        return new UnavailableException(message, cause);
    }
}
