package io.tidemark.core.snapshot;

import java.nio.file.Path;

/**
 * A complete snapshot file that has been fsynced.
 *
 * @param bytes the file's length, trailer included
 * @param crc32c the checksum in the trailer, computed over all preceding bytes
 */
public record SnapshotFile(Path path, long bytes, int crc32c) {}
