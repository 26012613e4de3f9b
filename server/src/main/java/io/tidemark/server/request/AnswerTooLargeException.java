package io.tidemark.server.request;

/** A body would be larger than a frame; its request is refused. */
public final class AnswerTooLargeException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public AnswerTooLargeException(int bodyBytesMax) {
        super("bodyBytesMax=" + bodyBytesMax);
    }
}
