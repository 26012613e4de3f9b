package io.tidemark.core.file;

import java.util.HexFormat;

/** Text from a user's file, made safe for a one-line message. */
public final class Excerpt {

    /** Longer than the longest row key, in characters. */
    private static final int LENGTH_MAX = 800;

    private Excerpt() {}

    /** Shortens the text and escapes its control characters, which a terminal would otherwise execute. */
    public static String of(String text) {
        StringBuilder shown = new StringBuilder();
        for (int i = 0; i < Math.min(text.length(), LENGTH_MAX); i++) {
            char c = text.charAt(i);
            if (Character.isISOControl(c)) {
                shown.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                shown.append(c);
            }
        }
        return text.length() > LENGTH_MAX ? shown + "…" : shown.toString();
    }
}
