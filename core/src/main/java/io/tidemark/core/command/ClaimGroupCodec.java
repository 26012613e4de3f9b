package io.tidemark.core.command;

import io.tidemark.core.offset.Claimant;
import io.tidemark.core.offset.GroupClaim;
import io.tidemark.core.offset.RowKey;

/**
 * The body of a {@link ClaimGroup}, version 1. Every number is a {@link Varint}.
 *
 * <pre>
 * groupLength, group         ASCII
 * scopeLength, scope         printable ASCII; may be empty
 * previousToken
 * ownerLength, owner         printable ASCII
 * session                    at least 1
 * </pre>
 */
final class ClaimGroupCodec implements BodyCodec<ClaimGroup> {

    @Override
    public int bytes(ClaimGroup command) {
        return EntryWriter.asciiBytes(command.group())
                + EntryWriter.asciiBytes(command.scope())
                + Varint.bytes(command.previousToken())
                + EntryWriter.asciiBytes(command.owner())
                + Varint.bytes(command.session());
    }

    @Override
    public void write(ClaimGroup command, EntryWriter body) {
        body.writeAscii(command.group());
        body.writeAscii(command.scope());
        body.writeVarint(command.previousToken());
        body.writeAscii(command.owner());
        body.writeVarint(command.session());
    }

    @Override
    public ClaimGroup read(long timeMillis, EntryReader body) throws DamagedCommandException {
        String group = body.readAscii("groupLength", 1, RowKey.LENGTH_MAX);
        String scope = body.readAscii("scopeLength", 0, GroupClaim.SCOPE_LENGTH_MAX);
        long previousToken = body.readVarint();
        String owner = body.readAscii("ownerLength", 1, Claimant.OWNER_LENGTH_MAX);
        long session = body.readVarint();
        try {
            return new ClaimGroup(timeMillis, group, scope, previousToken, owner, session);
        } catch (IllegalArgumentException e) {
            throw body.corruption("claim", e);
        }
    }
}
