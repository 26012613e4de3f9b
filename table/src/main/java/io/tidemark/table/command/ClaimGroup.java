package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.Claim;
import io.tidemark.table.Claimant;
import io.tidemark.table.GroupClaim;
import io.tidemark.table.OffsetEditor;
import io.tidemark.table.OffsetView;
import org.jspecify.annotations.Nullable;

/**
 * Creates or replaces a {@link GroupClaim} by compare-and-set. Repeating the command changes nothing.
 *
 * @param previousToken the token of the claim to replace; 0 if there is none
 */
public record ClaimGroup(long timeMillis, String group, String scope, long previousToken, String owner, long session)
        implements Command, Decided {
    /*
     * ClaimGroup creates or replaces the claim of a group and scope. The new claim's token is the entry's index, and its sequence is 0. It
     * follows the rules of group claims, and is rejected at a limit.
     *
     *     groupLength, group
     *     scopeLength, scope           0 to 255 printable characters; claims with different scopes are independent
     *     previousToken                0 if there is no claim
     *     ownerLength, owner           1 to 255 printable characters
     *     session                      at least 1
     */

    /** @throws IllegalArgumentException if a value is invalid; the message names it */
    public ClaimGroup {
        Command.requireTime(timeMillis);
        GroupClaim.requireSubject(group, scope);
        Claim.requireAtLeast("previousToken", previousToken, 0);
        GroupClaim.requireOwner(owner, session);
    }

    @Override
    public ClaimGroup at(long otherMillis) {
        return new ClaimGroup(otherMillis, group, scope, previousToken, owner, session);
    }

    @Override
    public @Nullable Rejection rejection(OffsetView table) {
        GroupClaim current = table.groupClaim(group, scope);
        if (isRepeated(current)) {
            return null;
        }
        if (previousToken != (current == null ? 0 : current.token())) {
            return Fence.fenced(group, scope, "previousToken=" + previousToken + " is not the current token", current);
        }
        if (current != null) {
            return null;
        }
        if (table.groupClaimCount(group) >= GroupClaim.OF_GROUP_MAX) {
            return new Rejection(
                    Rejection.Kind.NO_SPACE,
                    "group=" + group + " has the maximum of " + GroupClaim.OF_GROUP_MAX
                            + " claims, nothing was changed; release unused claims, or use fewer scopes");
        }
        return table.groupClaimCount() >= GroupClaim.COUNT_MAX
                ? new Rejection(
                        Rejection.Kind.NO_SPACE,
                        "the table has the maximum of " + GroupClaim.COUNT_MAX
                                + " group claims, nothing was changed; release unused claims, or delete unused groups")
                : null;
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        if (rejection(editor.view()) == null && !isRepeated(editor.view().groupClaim(group, scope))) {
            editor.putGroupClaim(group, scope, owner, session);
        }
    }

    private boolean isRepeated(@Nullable GroupClaim current) {
        return current != null && current.session() == session;
    }

    /**
     * Writes these fields.
     *
     * <pre>
     * groupLength, group         ASCII
     * scopeLength, scope         printable ASCII; may be empty
     * previousToken
     * ownerLength, owner         printable ASCII
     * session                    at least 1
     * </pre>
     */
    @Override
    public void writeBody(ByteWriter body) {
        body.text(group());
        body.text(scope());
        body.varint(previousToken());
        body.text(owner());
        body.varint(session());
    }

    static ClaimGroup readBody(long timeMillis, EntryReader body) {
        String group = body.readAscii("groupLength", 1, RowKey.LENGTH_MAX);
        String scope = body.readAscii("scopeLength", 0, GroupClaim.SCOPE_LENGTH_MAX);
        long previousToken = body.readVarint();
        String owner = body.readAscii("ownerLength", 1, Claimant.OWNER_LENGTH_MAX);
        long session = body.readVarint();
        return new ClaimGroup(timeMillis, group, scope, previousToken, owner, session);
    }
}
