package io.tidemark.client;

import io.tidemark.core.offset.RowKey;

/** A row key and the names in it. */
record NamedRow(String row, String broker, String topic, String group) {

    /** Matches no valid row. */
    static final NamedRow NONE = new NamedRow("", "", "", "");

    /** Returns the names of the next row of a batch, which is mostly this row again. */
    NamedRow next(String nextRow) {
        return nextRow.equals(row)
                ? this
                : new NamedRow(nextRow, RowKey.broker(nextRow), RowKey.topic(nextRow), RowKey.group(nextRow));
    }
}
