package io.tidemark.table;

/** Validates the free text that the table and the log store. Each error message names the field. */
final class TextRules {

    private TextRules() {}

    static void requirePrintableAscii(String field, String text, int lengthMin, int lengthMax) {
        if (text.length() < lengthMin || text.length() > lengthMax) {
            throw new IllegalArgumentException(
                    "%s length=%s, expected %s to %s".formatted(field, text.length(), lengthMin, lengthMax));
        }
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
                throw new IllegalArgumentException("%s has character U+%04X at %s, expected printable ASCII"
                        .formatted(field, (int) text.charAt(i), i));
            }
        }
    }

    /** Rejects unpaired surrogates: UTF-8 cannot encode them, so the leader's text would differ from the followers'. */
    static void requireUnicode(String field, String text, int codePointsMax) {
        int length = text.codePointCount(0, text.length());
        if (length > codePointsMax) {
            throw new IllegalArgumentException(
                    "%s length=%s, expected at most %s characters".formatted(field, length, codePointsMax));
        }
        for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
            if (Character.getType(text.codePointAt(i)) == Character.SURROGATE) {
                throw new IllegalArgumentException("%s has the unpaired surrogate U+%04X at %s, expected Unicode text"
                        .formatted(field, text.codePointAt(i), i));
            }
        }
    }
}
