package io.tidemark.cli.file;

import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Lists a table's rows in the order of their keys. */
final class SortedRows {

    private SortedRows() {}

    static List<Map.Entry<String, OffsetRow>> of(FrozenOffsets table) {
        List<Map.Entry<String, OffsetRow>> rows = new ArrayList<>();
        table.<RuntimeException>forEachRow((row, offsets) -> rows.add(Map.entry(row, offsets)));
        rows.sort(Map.Entry.comparingByKey());
        return rows;
    }
}
