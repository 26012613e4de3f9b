package io.tidemark.client.reset;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One position's offset before and after a change.
 *
 * @param from the current offset, or null if the position does not exist
 * @param to the new offset, or null for a deletion
 */
public record PlannedMove(
        PositionKey key, @Nullable Long from, @Nullable Long to) {

    /** Creates a move that sets an offset. */
    public static PlannedMove to(Position position, @Nullable Long from) {
        return new PlannedMove(position.key(), from, position.offset());
    }

    /** Creates a move that deletes a position. */
    public static PlannedMove deleting(Position position) {
        return new PlannedMove(position.key(), position.offset(), null);
    }

    /** Returns whether the offset changes. */
    public boolean changes() {
        return !Objects.equals(from, to);
    }

    /** Returns whether the move creates the position. */
    public boolean isNew() {
        return from == null && to != null;
    }

    /** Returns whether the move removes the position. */
    public boolean isDeletion() {
        return from != null && to == null;
    }

    /** Whether messages that were read will be read again. */
    public boolean isBackwards() {
        return from != null && to != null && to < from;
    }

    /** Returns the distance of the move, or null if it creates or deletes the position. */
    public @Nullable Long difference() {
        return from == null || to == null ? null : (Long) (to - from);
    }

    /** Returns the target position. Must not be called on a deletion. */
    public Position wanted() {
        return new Position(key, Objects.requireNonNull(to, "to"));
    }

    /** Returns the targets of the moves that set an offset. */
    public static List<Position> written(List<PlannedMove> moves) {
        return moves.stream()
                .filter(move -> move.to() != null)
                .map(PlannedMove::wanted)
                .toList();
    }

    /** Returns the positions that the moves delete. */
    public static List<PositionKey> removed(List<PlannedMove> moves) {
        return moves.stream()
                .filter(move -> move.to() == null)
                .map(PlannedMove::key)
                .toList();
    }
}
