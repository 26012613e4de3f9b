package io.tidemark.table;

import io.tidemark.core.offset.RowKey;

/**
 * The record of which process owns a consumer group, or a part of it. A commit that carries the claim's token is fenced
 * once another process has replaced the claim.
 *
 * @param scope the application's name for a part of the group, such as a queue, or ""; up to 255 printable ASCII
 *     characters. Claims with different scopes are independent
 * @param token the revision of the entry that created the claim
 * @param owner the process's name or address, 1 to 255 printable ASCII characters
 * @param session a number above 0 that the process chose at random for this claim
 * @param sequence the sequence number of the last commit under this token; 0 before the first
 */
public record GroupClaim(String group, String scope, long token, String owner, long session, long sequence) {

    /** Maximum number of group claims in a table. */
    public static final int COUNT_MAX = 100_000;

    /** Maximum number of claims of one group, so that one application cannot use up {@link #COUNT_MAX}. */
    public static final int OF_GROUP_MAX = 4_096;

    /** Maximum length of {@link #scope}, in characters. */
    public static final int SCOPE_LENGTH_MAX = 255;

    /** @throws IllegalArgumentException if a value is invalid; the message names it */
    public GroupClaim {
        requireSubject(group, scope);
        Claim.requireAtLeast("token", token, 1);
        requireOwner(owner, session);
        Claim.requireAtLeast("sequence", sequence, 0);
    }

    /** Throws an {@link IllegalArgumentException} that names the field if the group or the scope is invalid. */
    public static void requireSubject(String group, String scope) {
        RowKey.requireGroup(group);
        TextRules.requirePrintableAscii("scope", scope, 0, SCOPE_LENGTH_MAX);
    }

    /** Throws an {@link IllegalArgumentException} that names the field if the owner or the session is invalid. */
    public static void requireOwner(String owner, long session) {
        TextRules.requirePrintableAscii("owner", owner, 1, Claimant.OWNER_LENGTH_MAX);
        Claim.requireAtLeast("session", session, 1);
    }
}
