package io.tidemark.core.command;

import io.tidemark.core.offset.GroupClaim;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.RowKey;
import java.util.ArrayList;
import java.util.List;

/**
 * The body of a {@link ConditionalCommit}, version 1. Every number is a {@link Varint}.
 *
 * <pre>
 * hasFence                   0 or 1
 * only if hasFence is 1:
 *   groupLength, group       ASCII
 *   scopeLength, scope       printable ASCII; may be empty
 *   token
 *   sequence
 * positions                  at least 1
 * for each position:
 *   key                      see {@link PositionKeyCodec}
 *   offset
 *   condition                0 = an expected offset, 1 = ABSENT, 2 = FORWARD, 3 = ANY
 *   expected                 only if condition is 0
 * </pre>
 */
final class ConditionalCommitCodec implements BodyCodec<ConditionalCommit> {

    @Override
    public int bytes(ConditionalCommit command) {
        Fence fence = command.fence();
        int bytes = 1 + Varint.bytes(command.positions().size());
        if (fence != null) {
            bytes += EntryWriter.asciiBytes(fence.group())
                    + EntryWriter.asciiBytes(fence.scope())
                    + Varint.bytes(fence.token())
                    + Varint.bytes(fence.sequence());
        }
        PositionKeyCodec keys = new PositionKeyCodec();
        for (ConditionalPosition conditional : command.positions()) {
            bytes += keys.bytes(conditional.position().key())
                    + Varint.bytes(conditional.position().offset())
                    + 1
                    + (conditional.condition() < 0 ? 0 : Varint.bytes(conditional.condition()));
        }
        return bytes;
    }

    @Override
    public void write(ConditionalCommit command, EntryWriter body) {
        Fence fence = command.fence();
        body.writeVarint(fence == null ? 0 : 1);
        if (fence != null) {
            body.writeAscii(fence.group());
            body.writeAscii(fence.scope());
            body.writeVarint(fence.token());
            body.writeVarint(fence.sequence());
        }
        body.writeVarint(command.positions().size());
        PositionKeyCodec keys = new PositionKeyCodec();
        for (ConditionalPosition conditional : command.positions()) {
            keys.write(conditional.position().key(), body);
            body.writeVarint(conditional.position().offset());
            body.writeVarint(Math.max(0, -conditional.condition()));
            if (conditional.condition() >= 0) {
                body.writeVarint(conditional.condition());
            }
        }
    }

    @Override
    public ConditionalCommit read(long timeMillis, EntryReader body) throws DamagedCommandException {
        try {
            Fence fence = body.readVarint("hasFence", 0, 1) == 0
                    ? null
                    : new Fence(
                            body.readAscii("groupLength", 1, RowKey.LENGTH_MAX),
                            body.readAscii("scopeLength", 0, GroupClaim.SCOPE_LENGTH_MAX),
                            body.readVarint(),
                            body.readVarint());
            PositionKeyCodec keys = new PositionKeyCodec();
            List<ConditionalPosition> positions = new ArrayList<>();
            for (int left = body.readVarint("positions", 1, body.remaining()); left > 0; left--) {
                Position position = new Position(keys.read(body), body.readVarint());
                int condition = body.readVarint("condition", 0, (int) -ConditionalPosition.ANY);
                positions.add(new ConditionalPosition(position, condition == 0 ? body.readVarint() : -condition));
            }
            return new ConditionalCommit(timeMillis, positions, fence);
        } catch (IllegalArgumentException e) {
            throw body.corruption("commit", e);
        }
    }
}
