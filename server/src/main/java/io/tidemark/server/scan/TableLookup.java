package io.tidemark.server.scan;

import io.tidemark.table.OffsetRow;

/** A scan that reads its rows from the table itself, instead of being passed every row. */
@FunctionalInterface
public interface TableLookup extends TableScan {

    @Override
    default boolean looksAtEveryRow() {
        return false;
    }

    @Override
    default void row(String row, OffsetRow offsets) {
        throw new IllegalStateException("a lookup reads its rows in respond(), but was passed row=" + row);
    }
}
