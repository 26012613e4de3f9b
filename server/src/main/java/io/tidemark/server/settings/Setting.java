package io.tidemark.server.settings;

import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One setting: its key, its default and its parser.
 *
 * @param name the key in {@code tidemark.conf}
 * @param defaultText the default, as it would be written in the file; null if the key is required
 * @param kind parses the text
 */
record Setting<T>(String name, @Nullable String defaultText, Kind<T> kind) {

    /**
     * A value type.
     *
     * @param expected describes a valid value in error messages, such as "a port, 0 to 65535"
     * @param reader parses the text, and throws {@link IllegalArgumentException} if it is invalid
     */
    record Kind<T>(String expected, Function<String, T> reader) {

        /** Returns whether {@code text} is a valid value. */
        boolean accepts(String text) {
            try {
                T unused = reader.apply(text);
                return true;
            } catch (IllegalArgumentException | ArithmeticException e) {
                return false;
            }
        }

        /** Whether both have the same reader. The first call of a record's {@code equals} would slow a node's start. */
        boolean readsLike(Kind<?> other) {
            return reader.equals(other.reader);
        }

        /** The value of an {@linkplain #accepts accepted} text. */
        T value(String text) {
            return reader.apply(text);
        }
    }

    /** Returns whether the value must be hidden, because the key contains "password", "secret" or "token". */
    boolean isSecret() {
        return isSecret(name);
    }

    static boolean isSecret(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return Stream.of("password", "secret", "token").anyMatch(lower::contains);
    }

    boolean isRequired() {
        return defaultText == null;
    }

    /** A key that has to be given. */
    static <T> Setting<T> required(String name, Kind<T> kind) {
        return new Setting<>(name, null, kind);
    }

    /** A key that may be left out. */
    static <T> Setting<T> optional(String name, String defaultText, Kind<T> kind) {
        return new Setting<>(name, defaultText, kind);
    }
}
