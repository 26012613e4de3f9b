package io.tidemark.advice.spelling;

/** Quotes the words of the commands that Tidemark offers. */
public final class ShellWord {

    private ShellWord() {}

    /** Returns a word as a shell reads it. */
    public static String quoted(String word) {
        return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
