package io.tidemark.table.snapshot;

import java.io.IOException;

/** Signals that the default broker's table exceeds the size limit of a response. */
public final class OffsetTableTooLargeException extends IOException {

    private static final long serialVersionUID = 1L;

    private final long bytesMax;

    OffsetTableTooLargeException(long bytesMax, long positions) {
        super("the offset table needs more than bytesMax=" + bytesMax + " (positions=" + positions + ")");
        this.bytesMax = bytesMax;
    }

    /** Returns the limit, in bytes. */
    public long bytesMax() {
        return bytesMax;
    }
}
