package io.tidemark.raft;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.OffsetView;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A client's request to store offsets atomically. If a position occurs twice, the last offset wins.
 *
 * @param positions at least one
 */
public record OffsetCommit(List<Position> positions) {

    public OffsetCommit {
        if (positions.isEmpty()) {
            throw new IllegalArgumentException("positions is empty, expected at least one");
        }
    }

    /** Whether the commit would add positions and leave the table with more than {@code most} positions. */
    public boolean addsBeyond(OffsetTable table, long most) {
        return table.positions() + positions.size() > most
                && table.read(view -> {
                    int added = addedTo(view);
                    return added > 0 && view.summary().positions() + added > most;
                });
    }

    /** Returns the number of the commit's positions that are not in the table. */
    public int addedTo(OffsetView table) {
        Set<PositionKey> added = new HashSet<>();
        for (Position position : positions) {
            if (table.offset(position.key()) == OffsetView.NONE) {
                added.add(position.key());
            }
        }
        return added.size();
    }
}
