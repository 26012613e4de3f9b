package io.tidemark.broker.wire;

import java.util.Locale;
import java.util.regex.Pattern;

/** Texts as the nodes accept them. */
public final class Texts {
    public static final int SENTENCE_LENGTH_MAX = 1_000;
    private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]");

    private Texts() {}

    /** Shortens a text, and replaces all but printable ASCII. */
    public static String printable(String text, int lengthMax) {
        String start = text.substring(0, Math.min(text.length(), lengthMax));
        return UNPRINTABLE.matcher(start).replaceAll("?");
    }

    /** Returns a constant's name in reports and logs, such as "other-log". */
    public static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
