package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.Claim;
import io.tidemark.table.GroupClaim;
import io.tidemark.table.OffsetEditor;
import io.tidemark.table.OffsetView;
import org.jspecify.annotations.Nullable;

/** Removes the {@link GroupClaim} that has this token. It succeeds if there is no claim, so it can be repeated. */
public record ReleaseGroupClaim(long timeMillis, String group, String scope, long token) implements Command, Decided {
    /*
     * ReleaseGroupClaim has the group, the scope and token, and removes the claim. It is rejected if the claim has another token.
     */

    /** @throws IllegalArgumentException if a value is invalid; the message names it */
    public ReleaseGroupClaim {
        Command.requireTime(timeMillis);
        GroupClaim.requireSubject(group, scope);
        Claim.requireAtLeast("token", token, 0);
    }

    @Override
    public ReleaseGroupClaim at(long otherMillis) {
        return new ReleaseGroupClaim(otherMillis, group, scope, token);
    }

    @Override
    public @Nullable Rejection rejection(OffsetView table) {
        GroupClaim current = table.groupClaim(group, scope);
        return current == null || current.token() == token
                ? null
                : Fence.fenced(group, scope, "token=" + token + " is not the current token", current);
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        if (rejection(editor.view()) == null) {
            editor.removeGroupClaim(group, scope);
        }
    }

    /**
     * Writes these fields.
     *
     * <pre>
     * groupLength, group         ASCII
     * scopeLength, scope         printable ASCII; may be empty
     * token
     * </pre>
     */
    @Override
    public void writeBody(ByteWriter body) {
        body.text(group());
        body.text(scope());
        body.varint(token());
    }

    static ReleaseGroupClaim readBody(long timeMillis, EntryReader body) {
        String group = body.readAscii("groupLength", 1, RowKey.LENGTH_MAX);
        String scope = body.readAscii("scopeLength", 0, GroupClaim.SCOPE_LENGTH_MAX);
        long token = body.readVarint();
        return new ReleaseGroupClaim(timeMillis, group, scope, token);
    }
}
