package io.tidemark.table;

/**
 * A broker plug-in's message to the operator. Nodes store and show it, and do not interpret it.
 *
 * @param kind the class of the condition, 1 to 32 characters of a-z and '-'
 * @param text the cause and the remedy, 1 to 1,000 printable ASCII characters
 * @param timeMillis the time of the entry that stored the notice, in milliseconds since the epoch
 */
public record StoredNotice(String kind, String text, long timeMillis) {

    /** Maximum length of {@link #kind}, in characters. */
    public static final int KIND_LENGTH_MAX = 32;

    /** Maximum length of {@link #text}, in characters. */
    public static final int TEXT_LENGTH_MAX = 1_000;

    /** @throws IllegalArgumentException if a value is out of range; the message names it */
    public StoredNotice {
        TextRules.requirePrintableAscii("kind", kind, 1, KIND_LENGTH_MAX);
        if (!kind.chars().allMatch(c -> (c >= 'a' && c <= 'z') || c == '-')) {
            throw new IllegalArgumentException("kind=" + kind + ", expected only a-z and '-'");
        }
        TextRules.requirePrintableAscii("text", text, 1, TEXT_LENGTH_MAX);
        Claim.requireAtLeast("timeMillis", timeMillis, 0);
    }

    /** Returns the time since the notice by the given clock, at least 0. */
    public long ageMillis(long nowMillis) {
        return Math.max(0, nowMillis - timeMillis);
    }
}
