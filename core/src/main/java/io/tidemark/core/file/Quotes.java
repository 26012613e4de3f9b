package io.tidemark.core.file;

import java.util.Optional;

/** Recognizes configuration values that are quoted as in a shell script or in YAML. */
public final class Quotes {

    private Quotes() {}

    /** Returns the text inside a pair of double or single quotes, or empty if the value is not quoted. */
    public static Optional<String> inside(String value) {
        int last = value.length() - 1;
        boolean quoted = last > 0 && "\"'".indexOf(value.charAt(0)) >= 0 && value.charAt(last) == value.charAt(0);
        return quoted ? Optional.of(value.substring(1, last)) : Optional.empty();
    }
}
