package io.tidemark.core.offset;

/** Signals an invalid name, queue id or offset. This is a caller error, detected before anything is proposed. */
public final class InvalidPositionException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    private final Field field;

    /** @param message one line with the invalid value and the expected one */
    public InvalidPositionException(Field field, String message) {
        super(message);
        this.field = field;
    }

    /** Returns the invalid field. */
    public Field field() {
        return field;
    }

    /** The parts of a position. */
    public enum Field {
        BROKER,
        TOPIC,
        GROUP,
        QUEUE_ID,
        OFFSET
    }
}
