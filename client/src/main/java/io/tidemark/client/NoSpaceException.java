package io.tidemark.client;

import org.jspecify.annotations.Nullable;

/** The log's disk or the table is full. Nothing was proposed; an operator must free space. */
public final class NoSpaceException extends TidemarkException {

    private static final long serialVersionUID = 1L;

    NoSpaceException(String message) {
        super(message, null);
    }

    @Override
    NoSpaceException copy(String message, @Nullable Throwable cause) {
        return new NoSpaceException(message);
    }
}
