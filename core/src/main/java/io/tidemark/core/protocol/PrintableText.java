package io.tidemark.core.protocol;

/** Validates the free text in a request's fields. */
final class PrintableText {

    private PrintableText() {}

    /**
     * Checks a field's value and returns it.
     *
     * @throws InvalidFieldException unless the value has 1 to {@code lengthMax} printable ASCII characters
     */
    static String require(String field, String value, int lengthMax) {
        boolean valid = !value.isEmpty() && value.length() <= lengthMax;
        for (int i = 0; valid && i < value.length(); i++) {
            valid = value.charAt(i) >= ' ' && value.charAt(i) <= '~';
        }
        if (!valid) {
            throw InvalidFieldException.bad(field, value, "1 to " + lengthMax + " printable ASCII characters");
        }
        return value;
    }
}
