package io.tidemark.table.command;

import io.tidemark.table.Claim;
import io.tidemark.table.GroupClaim;
import io.tidemark.table.OffsetView;
import org.jspecify.annotations.Nullable;

/**
 * A commit's reference to the {@link GroupClaim} under which it is made.
 *
 * @param token must be the claim's token
 * @param sequence must be above that of the claim's last commit
 */
public record Fence(String group, String scope, long token, long sequence) {

    /** @throws IllegalArgumentException if a value is invalid; the message names it */
    public Fence {
        GroupClaim.requireSubject(group, scope);
        Claim.requireAtLeast("token", token, 0);
        Claim.requireAtLeast("sequence", sequence, 0);
    }

    /** Returns why the table's claim does not permit a commit with this fence, or null if it does. */
    @Nullable
    Rejection rejection(OffsetView table) {
        GroupClaim current = table.groupClaim(group, scope);
        if (current == null || current.token() != token) {
            return fenced(group, scope, "token=" + token + " is not the current token", current);
        }
        return sequence <= current.sequence()
                ? fenced(group, scope, "sequence=" + sequence + " is not above that of the last commit", current)
                : null;
    }

    static Rejection fenced(String group, String scope, String cause, @Nullable GroupClaim current) {
        String subject = "group=" + group + (scope.isEmpty() ? "" : " scope=" + scope);
        String state = current == null
                ? " has no claim"
                : " is claimed by owner=%s with token=%s sequence=%s"
                        .formatted(current.owner(), current.token(), current.sequence());
        return new Rejection(Rejection.Kind.FENCED, "fenced: " + cause + ", nothing was changed; " + subject + state);
    }
}
