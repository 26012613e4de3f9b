package io.tidemark.core.command;

import io.tidemark.core.offset.GroupClaim;
import io.tidemark.core.offset.RowKey;

/**
 * The body of a {@link ReleaseGroupClaim}, version 1. Every number is a {@link Varint}.
 *
 * <pre>
 * groupLength, group         ASCII
 * scopeLength, scope         printable ASCII; may be empty
 * token
 * </pre>
 */
final class ReleaseGroupClaimCodec implements BodyCodec<ReleaseGroupClaim> {

    @Override
    public int bytes(ReleaseGroupClaim command) {
        return EntryWriter.asciiBytes(command.group())
                + EntryWriter.asciiBytes(command.scope())
                + Varint.bytes(command.token());
    }

    @Override
    public void write(ReleaseGroupClaim command, EntryWriter body) {
        body.writeAscii(command.group());
        body.writeAscii(command.scope());
        body.writeVarint(command.token());
    }

    @Override
    public ReleaseGroupClaim read(long timeMillis, EntryReader body) throws DamagedCommandException {
        String group = body.readAscii("groupLength", 1, RowKey.LENGTH_MAX);
        String scope = body.readAscii("scopeLength", 0, GroupClaim.SCOPE_LENGTH_MAX);
        long token = body.readVarint();
        try {
            return new ReleaseGroupClaim(timeMillis, group, scope, token);
        } catch (IllegalArgumentException e) {
            throw body.corruption("claim", e);
        }
    }
}
