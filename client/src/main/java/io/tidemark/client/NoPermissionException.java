package io.tidemark.client;

import org.jspecify.annotations.Nullable;

/**
 * The node rejected the request because it is unsigned, is signed with a wrong secret, or comes from an account that
 * lacks the permission named in the message. Nothing was or will be changed.
 */
public final class NoPermissionException extends TidemarkException {

    private static final long serialVersionUID = 1L;

    NoPermissionException(String message) {
        super(message, null);
    }

    @Override
    NoPermissionException copy(String message, @Nullable Throwable cause) {
        return new NoPermissionException(message);
    }
}
