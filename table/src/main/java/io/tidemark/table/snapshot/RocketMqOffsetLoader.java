package io.tidemark.table.snapshot;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Loads a {@code consumerOffset.json} (or its {@code .bak}) from a RocketMQ 4.x or 5.x broker, for import. Thread-safe.
 *
 * <p>A file that is empty, truncated or has no {@code offsetTable} is rejected, never treated as an empty table.
 * Individual invalid entries are skipped and reported by name, and the caller decides whether to import without them.
 * Long-lived files contain a few, because RocketMQ validates neither names nor offsets when it stores them.
 *
 * <p>Broadcast rows and {@code lmqOffsetTable} are valid, but only the broker uses them: they are counted and named.
 * Other members are ignored. As in RocketMQ, the last of several equal keys wins.
 */
public final class RocketMqOffsetLoader {

    private static final String ADVICE =
            "nothing was loaded from it; use the broker's consumerOffset.json.bak, or the file of " + "its slave";

    /**
     * Loads a broker's file.
     *
     * @throws SnapshotFormatException if the file as a whole is invalid
     * @throws IOException the file is missing or cannot be read
     */
    public RocketMqOffsets load(Path file) throws IOException {
        try (OffsetJsonReader json = OffsetJsonReader.lenient(file, ADVICE)) {
            return new RocketMqText(json).read();
        }
    }
}
