package io.tidemark.table.snapshot;

import io.tidemark.table.OffsetTable;

/** A fully loaded offset file, in Tidemark's or RocketMQ's format. */
public sealed interface OffsetFile {

    /** Returns the file's positions. */
    OffsetTable table();

    /** A file written by Tidemark, whose checksum, counts and table hash were verified. */
    record Ours(LoadedSnapshot snapshot) implements OffsetFile {

        @Override
        public OffsetTable table() {
            return snapshot.table();
        }
    }

    /** A file in a RocketMQ broker's format. It has no checksum, so a changed digit cannot be detected. */
    record RocketMq(RocketMqOffsets offsets) implements OffsetFile {

        @Override
        public OffsetTable table() {
            return offsets.table();
        }
    }
}
