package io.tidemark.server.lag;

import io.tidemark.core.offset.RowKey;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.PackedRows;
import java.util.HashMap;
import java.util.Map;

/**
 * The totals of all groups at one revision. They must not be modified.
 *
 * @param positions the number of positions in the table
 * @param groups by name
 */
public record TableTally(long revision, long positions, Map<String, GroupTally> groups) {
    static final TableTally NONE = new TableTally(0, 0, Map.of());

    /** Adds up a table. {@code afterReading} runs as soon as the table is no longer needed. */
    static TableTally of(FrozenOffsets table, LagView view, Runnable afterReading) {
        PackedRows rows = PackedRows.of(table);
        afterReading.run();
        Map<String, GroupTally> groups = new HashMap<>();
        for (int r = 0; r < rows.size(); r++) {
            groups.computeIfAbsent(RowKey.group(rows.key(r)), view::tally).add(view.row(rows.key(r), rows.row(r)));
        }
        view.addMissingRows(groups, key -> true);
        return new TableTally(table.summary().index(), table.summary().positions(), groups);
    }
}
