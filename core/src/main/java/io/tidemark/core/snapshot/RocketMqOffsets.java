package io.tidemark.core.snapshot;

import io.tidemark.core.offset.OffsetTable;
import java.util.List;

/**
 * The content of a RocketMQ broker's own file.
 *
 * @param table the positions, all of the default broker; it has no place in the log
 * @param rejected the invalid entries, which are not in the table
 * @param notes one line for each kind of valid row that is left to the broker and is not in the table
 */
public record RocketMqOffsets(OffsetTable table, RefusedEntries rejected, List<String> notes) {

    public RocketMqOffsets {
        notes = List.copyOf(notes);
    }
}
