package io.tidemark.client;

import java.io.IOException;

/** The other end of a connection is not a node's client port, so it has not processed any request. */
final class WrongPortException extends IOException {

    private static final long serialVersionUID = 1L;

    WrongPortException(String message) {
        super(message);
    }
}
