package io.tidemark.server.scan;

import io.tidemark.core.offset.OffsetRow;
import java.io.IOException;

/** What one request makes of a table: it is shown every row once, if it wants to be, and then answers. One thread at a time uses it. */
public interface TableScan {

    /** Takes a row of any broker, in no particular order; {@code offsets} stand still and may be kept. */
    void row(String row, OffsetRow offsets);

    /** Whether it is to be shown the rows; one that is not finds those that it needs in the answer's table. */
    default boolean looksAtEveryRow() {
        return true;
    }

    /** Answers, once. */
    void answer(TableAnswer answer) throws IOException;

    /** Whether the answer may be as large as a frame. */
    default boolean isLarge() {
        return true;
    }
}
