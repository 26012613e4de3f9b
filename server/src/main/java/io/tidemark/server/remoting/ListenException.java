package io.tidemark.server.remoting;

/** The remoting or HTTP listener cannot bind its address, or lacks another resource that it needs. */
public final class ListenException extends Exception {

    private static final long serialVersionUID = 1L;

    ListenException(String message) {
        super(message);
    }

    public ListenException(String message, Throwable cause) {
        super(message, cause);
    }
}
