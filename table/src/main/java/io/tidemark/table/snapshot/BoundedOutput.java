package io.tidemark.table.snapshot;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** An output stream that fails any write that would exceed a size limit. */
final class BoundedOutput extends FilterOutputStream {

    private final long bytesMax;
    private final long positions;

    // Invariant: bytes <= bytesMax were passed on.
    private long bytes;

    /** @param positions the table's position count, for the error message */
    BoundedOutput(OutputStream out, long bytesMax, long positions) {
        super(out);
        this.bytesMax = bytesMax;
        this.positions = positions;
    }

    @Override
    public void write(int b) throws IOException {
        reserve(1);
        out.write(b);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        reserve(length);
        out.write(source, offset, length);
    }

    private void reserve(int length) throws OffsetTableTooLargeException {
        if (length > bytesMax - bytes) {
            throw new OffsetTableTooLargeException(bytesMax, positions);
        }
        bytes += length;
    }
}
