package io.tidemark.testkit.cluster;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.snapshot.LoadedSnapshot;
import io.tidemark.table.snapshot.OffsetSnapshotLoader;
import io.tidemark.table.snapshot.OffsetSnapshotWriter;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Forges a {@code consumerOffset.json} that is intact and names the right cluster and node, but has another index and a
 * position that was never committed. A node that serves that position has trusted the file.
 */
public final class ForgedOffsets {

    /** The position that was never committed. */
    public static final PositionKey POSITION = PositionKey.of("", "forged", "nobody", 0);

    private ForgedOffsets() {}

    /**
     * Replaces the file with a forged one.
     *
     * @param index the log index that the file claims
     */
    public static void forge(Path file, long index) throws IOException {
        LoadedSnapshot truth = new OffsetSnapshotLoader().load(file);
        OffsetTable.Builder forged = new OffsetTable.Builder();
        truth.table().freeze().<IOException>forEachRow((row, offsets) -> {
            for (int i = 0; i < offsets.size(); i++) {
                forged.put(row, offsets.queueId(i), offsets.offset(i));
            }
        });
        forged.put(POSITION.row(), POSITION.queueId(), 42);
        OffsetTable table = forged.build(
                index,
                truth.summary().term(),
                truth.summary().timeMillis(),
                truth.summary().commands() + 1);
        new OffsetSnapshotWriter().write(table.freeze(), truth.origin(), file);
    }

    /** Returns the log index of the file. */
    public static long index(Path file) throws IOException {
        return new OffsetSnapshotLoader().load(file).summary().index();
    }
}
