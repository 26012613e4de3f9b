package io.tidemark.core.protocol;

/** Computes the UTF-8 length of a string without encoding it. */
final class Utf8 {

    private Utf8() {}

    /**
     * Returns the length of {@link String#getBytes(java.nio.charset.Charset)} in UTF-8. A lone surrogate counts as one
     * byte, '?'.
     */
    static long length(String text) {
        long length = text.length();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c >= 0x80) {
                if (c < 0x800) {
                    length += 1;
                } else if (!Character.isSurrogate(c)) {
                    length += 2;
                } else if (isPair(text, i)) {
                    length += 2;
                    i++;
                }
            }
        }
        return length;
    }

    /** Returns whether the chars at {@code i} and {@code i + 1} form a surrogate pair. */
    static boolean isPair(String text, int i) {
        return Character.isHighSurrogate(text.charAt(i))
                && i + 1 < text.length()
                && Character.isLowSurrogate(text.charAt(i + 1));
    }
}
