package io.tidemark.table.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A complete snapshot file that has been fsynced.
 *
 * @param bytes the file's length, trailer included
 * @param crc32c the checksum in the trailer, computed over all preceding bytes
 */
public record SnapshotFile(Path path, long bytes, int crc32c) {

    /** Whether a file has a trailer that matches its bytes. */
    public static boolean isIntact(Path file) throws IOException {
        try {
            new SnapshotChecksum(file, "").verify();
            return true;
        } catch (SnapshotFormatException e) {
            return false;
        }
    }

    /** Copies the file to a new file and fsyncs that. Returns whether the copy has exactly the bytes that were written. */
    public boolean copyIfUnchanged(Path target) throws IOException {
        if (!Files.isRegularFile(path) || Files.size(path) != bytes) {
            return false;
        }
        try (InputStream in = Files.newInputStream(path);
                ChecksummedOutput out = ChecksummedOutput.create(target)) {
            byte[] buffer = new byte[256 * 1024];
            for (long left = bytes - SnapshotTrailer.BYTES; left > 0; left -= buffer.length) {
                out.write(buffer, 0, in.readNBytes(buffer, 0, (int) Math.min(left, buffer.length)));
            }
            boolean unchanged = out.crc32c() == crc32c;
            out.write(SnapshotTrailer.encode(crc32c));
            out.force();
            return unchanged && out.bytes() == bytes;
        }
    }
}
