package io.tidemark.server.request;

/** A response body would not fit in one frame, so the request is rejected. */
public final class ResponseTooLargeException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public ResponseTooLargeException(int bodyBytesMax) {
        super("bodyBytesMax=" + bodyBytesMax);
    }
}
