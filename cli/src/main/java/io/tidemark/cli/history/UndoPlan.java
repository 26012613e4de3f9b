package io.tidemark.cli.history;

import io.tidemark.cli.plan.PlannedMove;
import io.tidemark.core.offset.PositionKey;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The moves that return an operation's positions to their earlier offsets, and what has moved since the operation. */
final class UndoPlan {

    /** The operation's net change of each position that it changed. */
    private final Map<PositionKey, PlannedMove> original = new TreeMap<>();

    /** @param changes the operation's changes, oldest first */
    UndoPlan(List<PlannedMove> changes) {
        for (PlannedMove change : changes) {
            original.merge(
                    change.key(), change, (first, last) -> new PlannedMove(first.key(), first.from(), last.to()));
        }
        // Restoring a position that the operation left as it was would only revert its consumer's progress.
        original.values().removeIf(change -> !change.changes());
    }

    /** Returns the inverse of the operation, as if nothing had moved since. */
    List<PlannedMove> inverse() {
        return original.values().stream()
                .map(change -> new PlannedMove(change.key(), change.to(), change.from()))
                .toList();
    }

    /** Returns the offset that the operation gave to a move's position, or null if it removed the position. */
    @Nullable
    Long written(PlannedMove move) {
        return Objects.requireNonNull(original.get(move.key())).to();
    }

    /** Returns whether a move from the current offset would discard a later change of its position. */
    boolean movedSince(PlannedMove move) {
        return move.changes() && !Objects.equals(move.from(), written(move));
    }
}
