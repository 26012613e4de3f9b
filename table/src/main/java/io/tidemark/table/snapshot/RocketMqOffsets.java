package io.tidemark.table.snapshot;

import io.tidemark.table.OffsetTable;
import java.util.List;

/**
 * The content of a RocketMQ broker's own file.
 *
 * @param table the positions, all of the default broker; it has no place in the log
 * @param rejected the invalid entries, which are not in the table
 * @param notes one line for each kind of valid row that is left to the broker and is not in the table
 * @param exportChecks the checksums of the positions as an export wrote them; empty in a file that a broker wrote
 */
public record RocketMqOffsets(OffsetTable table, RefusedEntries rejected, List<String> notes, List<Long> exportChecks) {

    /** The member with the {@link #exportChecks}, which brokers ignore. */
    static final String EXPORT_CHECKS = "exportChecks";

    public RocketMqOffsets {
        notes = List.copyOf(notes);
        exportChecks = List.copyOf(exportChecks);
    }
}
