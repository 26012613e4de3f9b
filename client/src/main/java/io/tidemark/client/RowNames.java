package io.tidemark.client;

import io.tidemark.core.offset.RowKey;

/** A row key and the names in it. */
record RowNames(String row, String broker, String topic, String group) {

    /** Matches no valid row. */
    static final RowNames NONE = new RowNames("", "", "", "");

    /** Returns the names of the next row of a batch, which is mostly this row again. */
    RowNames next(String nextRow) {
        return nextRow.equals(row)
                ? this
                : new RowNames(nextRow, RowKey.broker(nextRow), RowKey.topic(nextRow), RowKey.group(nextRow));
    }
}
