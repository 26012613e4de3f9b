package io.tidemark.table;

/**
 * The origin and purpose of a change. Each text may be empty, and has at most {@value #TEXT_LENGTH_MAX} Unicode
 * characters, which can include control characters.
 *
 * @param account the name of the account that sent the request
 * @param address the network address from which the request came
 * @param reason the operator's explanation
 * @param operation a random number above 0 that all batches of one command share, or 0
 * @param undoes the revision that this change undoes, or 0
 */
public record Author(ChangeKind kind, String account, String address, String reason, long operation, long undoes) {

    /** Maximum length of each text, in code points. */
    public static final int TEXT_LENGTH_MAX = 256;

    /** @throws IllegalArgumentException if a text is invalid or a number is negative; the message names it */
    public Author {
        TextRules.requireUnicode("account", account, TEXT_LENGTH_MAX);
        TextRules.requireUnicode("address", address, TEXT_LENGTH_MAX);
        requireReason(reason);
        Claim.requireAtLeast("operation", operation, 0);
        Claim.requireAtLeast("undoes", undoes, 0);
    }

    /**
     * Checks a reason and returns it.
     *
     * @throws IllegalArgumentException if the reason is too long or has an unpaired surrogate
     */
    public static String requireReason(String reason) {
        TextRules.requireUnicode("reason", reason, TEXT_LENGTH_MAX);
        return reason;
    }
}
