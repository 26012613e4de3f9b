package io.tidemark.history.store;

import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.table.OffsetTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the free bytes on the history's disk that the log and the snapshots do not need. Not thread-safe. */
final class SpareSpace implements LongSupplier {

    private static final Logger LOG = LoggerFactory.getLogger(SpareSpace.class);

    private final DataDirectory directory;
    private final StoreSettings settings;
    private final OffsetTable table;

    private @Nullable Boolean sharesDiskWithLog;

    SpareSpace(DataDirectory directory, StoreSettings settings, OffsetTable table) {
        this.directory = directory;
        this.settings = settings;
        this.table = table;
    }

    @Override
    public long getAsLong() {
        Path history = Files.isDirectory(directory.history()) ? directory.history() : directory.root();
        if (sharesDiskWithLog == null) {
            sharesDiskWithLog = isSameDisk(history, directory.log());
        }
        // The log needs a margin above the limit at which commits are rejected.
        long forLog = sharesDiskWithLog ? 2 * settings.logFreeBytesMin() : 0;
        // A snapshot and its published copies are written before the old ones are deleted.
        long forSnapshots = settings.snapshotReserveBytes() + 3 * table.heapBytes();
        return history.toFile().getUsableSpace() - forLog - forSnapshots;
    }

    private static boolean isSameDisk(Path one, Path other) {
        try {
            return Files.getFileStore(one).equals(Files.getFileStore(other));
        } catch (IOException e) {
            LOG.debug("assuming that {} and {} are on the same disk", one, other, e);
            return true;
        }
    }
}
