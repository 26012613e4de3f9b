package io.tidemark.core.protocol;

/** Signals a missing or invalid field in a well-formed frame. This is a client error; the response names the field. */
public final class InvalidFieldException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    private static final int SHOWN_CHARS_MAX = 64;

    private final String field;

    /**
     * @param field the field's wire name, or a path within the body such as {@code positions[17].queueId}
     * @param message one line with the invalid value and the expected one
     */
    public InvalidFieldException(String field, String message) {
        super(message);
        this.field = field;
    }

    public static InvalidFieldException missing(String field) {
        return new InvalidFieldException(field, field + " is missing");
    }

    public static InvalidFieldException bad(String field, String value, String expected) {
        return new InvalidFieldException(field, field + "=" + shown(value) + ", expected " + expected);
    }

    /** Returns the field's name. */
    public String field() {
        return field;
    }

    /** Truncates and sanitizes an untrusted value for use in a remark or a log line. */
    public static String shown(String value) {
        int length = Math.min(value.length(), SHOWN_CHARS_MAX);
        StringBuilder shown = new StringBuilder(length + 24);
        for (int i = 0; i < length; i++) {
            char c = value.charAt(i);
            shown.append(Character.isISOControl(c) || Character.isSurrogate(c) ? '?' : c);
        }
        if (length < value.length()) {
            shown.append("... (").append(value.length()).append(" chars)");
        }
        return shown.toString();
    }
}
