package io.tidemark.raft;

import io.tidemark.core.offset.OffsetTable;
import io.tidemark.core.offset.OffsetView;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What a client asks for: these offsets, atomically. Of equal positions the last one counts.
 *
 * @param positions at least one
 */
public record OffsetCommit(List<Position> positions) {

    public OffsetCommit {
        if (positions.isEmpty()) {
            throw new IllegalArgumentException("positions is empty, expected at least one");
        }
    }

    /** Whether it would add positions to the table and leave it with more than {@code most} of them. */
    public boolean addsBeyond(OffsetTable table, long most) {
        return table.positions() + positions.size() > most
                && table.read(view -> {
                    int added = addedTo(view);
                    return added > 0 && view.summary().positions() + added > most;
                });
    }

    /** How many of its positions the table does not hold. */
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
