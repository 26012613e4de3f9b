package io.tidemark.table.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/** A sequential file output stream that computes the CRC32C of its content. Not thread-safe. */
final class ChecksummedOutput extends OutputStream {

    private static final int BUFFER_BYTES = 256 * 1024;

    private final FileChannel channel;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final CRC32C crc = new CRC32C();

    // Invariant: bytes = bytes written to the channel + bytes buffered. crc covers only the former.
    private long bytes;

    private ChecksummedOutput(FileChannel channel) {
        this.channel = channel;
    }

    /** Creates the file, overwriting any existing one. */
    static ChecksummedOutput create(Path path) throws IOException {
        return new ChecksummedOutput(FileChannel.open(
                path, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE));
    }

    @Override
    public void write(int b) throws IOException {
        if (!buffer.hasRemaining()) {
            flush();
        }
        buffer.put((byte) b);
        bytes++;
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        int from = offset;
        int left = length;
        while (left > 0) {
            if (!buffer.hasRemaining()) {
                flush();
            }
            int count = Math.min(left, buffer.remaining());
            buffer.put(source, from, count);
            from += count;
            left -= count;
        }
        bytes += length;
    }

    /** Writes the buffered bytes to the operating system, without an fsync. */
    @Override
    public void flush() throws IOException {
        buffer.flip();
        crc.update(buffer);
        buffer.rewind();
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
        buffer.clear();
    }

    /** Returns the CRC32C of all bytes written so far. */
    int crc32c() throws IOException {
        flush();
        return (int) crc.getValue();
    }

    /** Returns the number of bytes written so far. */
    long bytes() {
        return bytes;
    }

    /** Flushes and fsyncs the file, including its metadata. */
    void force() throws IOException {
        flush();
        channel.force(true);
    }

    /** Closes the file without flushing. Data written after the last {@link #force} may be lost. */
    @Override
    public void close() throws IOException {
        channel.close();
    }
}
