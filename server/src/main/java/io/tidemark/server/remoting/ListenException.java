package io.tidemark.server.remoting;

/** A listener, of this protocol or of HTTP, cannot have its address, or something else that it needs. */
public final class ListenException extends Exception {

    private static final long serialVersionUID = 1L;

    ListenException(String message) {
        super(message);
    }

    public ListenException(String message, Throwable cause) {
        super(message, cause);
    }
}
