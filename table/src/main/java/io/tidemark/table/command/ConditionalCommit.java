package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.GroupClaim;
import io.tidemark.table.OffsetEditor;
import io.tidemark.table.OffsetView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Commits all of its positions or none. The fence is checked first, then the holds, and then the conditions.
 *
 * @param positions at least one, each with a different key
 * @param fence the claim under which the commit is made, or null. All positions must belong to its group
 */
public record ConditionalCommit(
        long timeMillis,
        List<ConditionalPosition> positions,
        @Nullable Fence fence) implements Command, Decided {
    /*
     *     hasFence                     0 or 1
     *     only if hasFence is 1:
     *       group, scope               as in ClaimGroup; all positions must be of this group
     *       token, sequence
     *     positions                    at least 1, each at most once
     *     for each position:
     *       keyLength, key             as in RestoreOffsets
     *       queueId, offset
     *       condition                  0: the stored offset equals `expected`; 1: the position does not exist;
     *                                  2: it does not exist, or its offset is at most `offset`; 3: none
     *       expected                   only if condition is 0
     *
     * The command is rejected by the first of these checks that fails. Otherwise the fence's sequence becomes the claim's.
     *
     * 1. A fence has the claim's token, and a sequence above the claim's.
     * 2. No position is held.
     * 3. Every position meets its condition.
     */

    /** @throws IllegalArgumentException if there is no position, or one is repeated or is of another group */
    public ConditionalCommit {
        Command.requireTime(timeMillis);
        positions = List.copyOf(positions);
        if (positions.isEmpty()) {
            throw new IllegalArgumentException("positions is empty, expected at least one");
        }
        Set<PositionKey> keys = new HashSet<>();
        for (ConditionalPosition conditional : positions) {
            PositionKey key = conditional.position().key();
            if (!keys.add(key)) {
                throw new IllegalArgumentException("row=%s queueId=%s appears twice, expected each position once"
                        .formatted(key.row(), key.queueId()));
            }
            if (fence != null && !RowKey.isOfGroup(key.row(), fence.group())) {
                throw new IllegalArgumentException("row=%s is of another group than the claim, expected group=%s"
                        .formatted(key.row(), fence.group()));
            }
        }
    }

    @Override
    public ConditionalCommit at(long otherMillis) {
        return new ConditionalCommit(otherMillis, positions, fence);
    }

    /** Returns the number of positions that the command would add to a table. */
    public long newPositions(OffsetView table) {
        return positions.stream()
                .filter(conditional -> table.offset(conditional.position().key()) == OffsetView.NONE)
                .count();
    }

    @Override
    public @Nullable Rejection rejection(OffsetView table) {
        Rejection rejection = fence == null ? null : fence.rejection(table);
        for (int i = 0; rejection == null && i < positions.size(); i++) {
            PositionKey key = positions.get(i).position().key();
            rejection = table.held(key) ? held(key) : null;
        }
        for (int i = 0; rejection == null && i < positions.size(); i++) {
            rejection = positions
                    .get(i)
                    .rejection(table.offset(positions.get(i).position().key()));
        }
        return rejection;
    }

    private static Rejection held(PositionKey key) {
        return new Rejection(
                Rejection.Kind.HELD,
                "row=" + key.row() + " queueId=" + key.queueId()
                        + " was reset and is held until a consumer reads the new offset, nothing was changed;"
                        + " read it with takeOver");
    }

    @Override
    public void applyTo(OffsetEditor editor) {
        if (rejection(editor.view()) != null) {
            return;
        }
        if (fence != null) {
            editor.advanceGroupClaim(fence.group(), fence.scope(), fence.sequence());
        }
        for (ConditionalPosition conditional : positions) {
            Position position = conditional.position();
            editor.put(position.key().row(), position.key().queueId(), position.offset());
        }
    }

    @Override
    public String toString() {
        return "ConditionalCommit[timeMillis=" + timeMillis + ", positions=" + positions.size() + ", fence=" + fence
                + "]";
    }

    /**
     * Writes these fields.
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
    @Override
    public void writeBody(ByteWriter body) {
        body.varint(fence == null ? 0 : 1);
        if (fence != null) {
            body.text(fence.group());
            body.text(fence.scope());
            body.varint(fence.token());
            body.varint(fence.sequence());
        }
        body.varint(positions().size());
        PositionKeyCodec keys = new PositionKeyCodec();
        for (ConditionalPosition conditional : positions()) {
            keys.write(conditional.position().key(), body);
            body.varint(conditional.position().offset());
            body.varint(Math.max(0, -conditional.condition()));
            if (conditional.condition() >= 0) {
                body.varint(conditional.condition());
            }
        }
    }

    static ConditionalCommit readBody(long timeMillis, EntryReader body) {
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
    }
}
