package io.tidemark.raft.storage;

import io.tidemark.table.snapshot.LoadedSnapshot;
import io.tidemark.table.snapshot.OffsetSnapshotLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the tables of a node's snapshots. Startup verifies the newest snapshot before JRaft loads it. The verified
 * table is cached until then, because loading a large table is the slowest part of startup. Thread-safe.
 */
public final class SnapshotTables {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTables.class);

    private final OffsetSnapshotLoader loader = new OffsetSnapshotLoader();

    /** The table that was loaded for verification, or null. */
    private @Nullable LoadedSnapshot checked;

    private @Nullable Path checkedFile;

    /** Loads a table and caches it for the next load of the same file. */
    synchronized LoadedSnapshot check(Path file) throws IOException {
        LoadedSnapshot loaded = load(file);
        checked = loaded;
        checkedFile = file;
        return loaded;
    }

    /** Returns the cached table of this file, or loads the file. Clears the cache in both cases. */
    synchronized LoadedSnapshot load(Path file) throws IOException {
        LoadedSnapshot kept = file.equals(checkedFile) ? checked : null;
        forget();
        if (kept != null) {
            return kept;
        }
        long begunNanos = System.nanoTime();
        LoadedSnapshot loaded = loader.load(file);
        LOG.info(
                "loaded positions={} from the snapshot at index={} in {} ms",
                loaded.table().positions(),
                loaded.summary().index(),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos));
        return loaded;
    }

    /** Clears the cache. */
    public synchronized void forget() {
        checked = null;
        checkedFile = null;
    }
}
