package io.tidemark.table.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * Loads files written by {@link OffsetSnapshotWriter} and rejects all others. It verifies the checksum, parses the
 * JSON, and then compares the position count and table hash with those recorded in the file. Thread-safe.
 */
public final class OffsetSnapshotLoader {

    private static final String CORRUPT =
            "nothing was loaded from it; it cannot be repaired by hand: use 'member replace' to "
                    + "restore this node from the other nodes, which have the whole table";

    private static final String TOO_NEW =
            "nothing was loaded from it; start this node with the version of Tidemark that wrote it, or a newer one";

    /**
     * Loads a snapshot.
     *
     * @throws SnapshotFormatException if the file is corrupt, was modified, or has an unsupported format
     * @throws IOException the file is missing or cannot be read
     */
    public LoadedSnapshot load(Path file) throws IOException {
        new SnapshotChecksum(file, CORRUPT).verify();
        try (OffsetJsonReader json = OffsetJsonReader.strict(file, CORRUPT)) {
            return new SnapshotText(json).expectBytes(Files.size(file)).read();
        } catch (SnapshotFormatException e) {
            // A newer format may fail to parse before its format number is reached. Report that as unsupported, not
            // corrupt.
            requireKnownFormat(file, e);
            throw e;
        }
    }

    private static void requireKnownFormat(Path file, SnapshotFormatException failure) throws IOException {
        OptionalLong format;
        try (OffsetJsonReader json = OffsetJsonReader.strict(file, CORRUPT)) {
            format = SnapshotText.format(json);
        } catch (SnapshotFormatException e) {
            failure.addSuppressed(e);
            return;
        }
        if (format.isPresent() && !SnapshotFormat.isKnown(format.getAsLong())) {
            throw new SnapshotFormatException(
                    file,
                    "format=" + format.getAsLong() + ", this version of Tidemark reads formats 1 to "
                            + SnapshotFormat.NEWEST,
                    TOO_NEW,
                    failure);
        }
    }
}
