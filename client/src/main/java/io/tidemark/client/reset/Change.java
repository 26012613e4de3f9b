package io.tidemark.client.reset;

import java.util.List;

/**
 * A reset or an undo that has been applied.
 *
 * @param revision the revision of its last batch, which {@link Resets#undo} takes
 * @param appliedNanos when the response came, by {@link System#nanoTime}
 */
public record Change(long revision, List<PlannedMove> moves, long appliedNanos) {

    public Change {
        moves = List.copyOf(moves);
    }
}
