package io.tidemark.table.snapshot;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.OptionalInt;
import java.util.zip.CRC32C;

/** Verifies a snapshot's checksum against its {@linkplain SnapshotTrailer trailer} before the file is parsed. */
final class SnapshotChecksum {

    private static final int BUFFER_BYTES_MAX = 256 * 1024;

    private final Path file;
    private final String advice;

    /** @param advice the remedy to include in error messages */
    SnapshotChecksum(Path file, String advice) {
        this.file = file;
        this.advice = advice;
    }

    /** @throws SnapshotFormatException if the trailer is missing or the checksum does not match */
    void verify() throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            long bytes = channel.size();
            OptionalInt expected = bytes < SnapshotTrailer.BYTES
                    ? OptionalInt.empty()
                    : SnapshotTrailer.decode(trailer(channel, bytes - SnapshotTrailer.BYTES));
            if (expected.isEmpty()) {
                throw SnapshotFormatException.ofChecksum(
                        file,
                        "bytes=" + bytes
                                + " and no crc32c trailer; the file is truncated, was modified, or "
                                + "was not written by Tidemark",
                        advice);
            }
            int actual = crc32c(channel, bytes - SnapshotTrailer.BYTES);
            if (actual != expected.getAsInt()) {
                HexFormat hex = HexFormat.of();
                throw SnapshotFormatException.ofChecksum(
                        file,
                        "crc32c=" + hex.toHexDigits(expected.getAsInt()) + " is in the trailer, but the file's bytes="
                                + bytes + " have crc32c=" + hex.toHexDigits(actual)
                                + "; the file is corrupt or was modified",
                        advice);
            }
        }
    }

    private static byte[] trailer(FileChannel channel, long position) throws IOException {
        ByteBuffer trailer = ByteBuffer.allocate(SnapshotTrailer.BYTES);
        while (trailer.hasRemaining()) {
            requireMore(channel.read(trailer, position + trailer.position()));
        }
        return trailer.array();
    }

    private static int crc32c(FileChannel channel, long bytes) throws IOException {
        CRC32C crc = new CRC32C();
        ByteBuffer buffer = ByteBuffer.allocateDirect((int) Math.min(BUFFER_BYTES_MAX, bytes));
        long left = bytes;
        while (left > 0) {
            buffer.clear().limit((int) Math.min(buffer.capacity(), left));
            requireMore(channel.read(buffer));
            left -= buffer.flip().remaining();
            crc.update(buffer);
        }
        return (int) crc.getValue();
    }

    private static void requireMore(int count) throws EOFException {
        if (count < 0) {
            throw new EOFException("the file was truncated while it was being read");
        }
    }
}
