package io.tidemark.server.scan;

import io.tidemark.table.OffsetRow;
import java.io.IOException;

/**
 * One request's pass over the table: it receives each row once, unless it opts out, and then responds. Used by one
 * thread at a time.
 */
public interface TableScan {

    /** Receives a row of any broker, in no particular order. {@code offsets} does not change and may be retained. */
    void row(String row, OffsetRow offsets);

    /**
     * Returns whether to call {@link #row}. A scan that returns false reads its rows from the table in its response.
     */
    default boolean looksAtEveryRow() {
        return true;
    }

    /** Sends the response. Called once. */
    void respond(ScanResponder responder) throws IOException;

    /** Returns whether the response may be as large as a frame. */
    default boolean isLarge() {
        return true;
    }
}
