package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.raft.thread.Threads;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.snapshot.LoadedSnapshot;
import io.tidemark.table.snapshot.OffsetSnapshotWriter;
import io.tidemark.table.snapshot.SnapshotFile;
import io.tidemark.table.snapshot.SnapshotOrigin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves frozen tables as Raft snapshots and loads them. A dedicated thread saves one snapshot at a time. Loading runs
 * on the caller's thread.
 *
 * <p>A failed save should not halt the node, because the previous snapshot and the log are intact. But JRaft halts on
 * EIO, and hangs forever if the closure is not run. So the closure always runs, and never with EIO.
 */
public final class OffsetSnapshotStore implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OffsetSnapshotStore.class);

    private final SnapshotOrigin origin;
    private final SnapshotBallast ballast;
    private final Runnable recordLogEnd;
    private final OffsetSnapshotWriter tables = new OffsetSnapshotWriter();
    private final SnapshotTables loader;
    private final ExecutorService thread;

    /**
     * Creates the snapshot store of one node.
     *
     * @param loader may have cached the first table that JRaft loads
     * @param recordLogEnd see {@link TidemarkServiceFactory#recordLogEnd}
     */
    public OffsetSnapshotStore(
            SnapshotOrigin origin, SnapshotTables loader, SnapshotBallast ballast, Runnable recordLogEnd) {
        this.origin = origin;
        this.loader = loader;
        this.ballast = ballast;
        this.recordLogEnd = recordLogEnd;
        this.thread = Threads.pool("snapshot-save", 1);
    }

    /**
     * Writes the table into the snapshot that JRaft has begun, releases it, and runs {@code done} exactly once, on another thread or,
     * when this store is closed, on the caller's.
     */
    public void save(FrozenOffsets offsets, SnapshotWriter writer, Closure done) {
        try {
            thread.execute(() -> done.run(write(offsets, writer)));
        } catch (RejectedExecutionException e) {
            done.run(new Status(RaftError.ESHUTDOWN, "the node is stopping"));
        }
    }

    private Status write(FrozenOffsets offsets, SnapshotWriter writer) {
        Path directory = Path.of(writer.getPath());
        try {
            Path path = directory.resolve(DataDirectory.OFFSETS_FILE);
            SnapshotFile file = tables.writeAndRelease(offsets, origin, path);
            DurableFiles.syncDirectory(directory);
            if (!writer.addFile(DataDirectory.OFFSETS_FILE, SnapshotMark.of(offsets.summary()))) {
                return new Status(RaftError.EINTERNAL, "JRaft rejected the snapshot file %s", path);
            }
            recordLogEnd.run();
            LOG.debug("snapshot written {} summary={}", file, offsets.summary());
            return Status.OK();
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            LOG.warn("cannot write a snapshot directory={}; the previous snapshot is kept", directory, e);
            return new Status(RaftError.EINTERNAL, "cannot write a snapshot in %s: %s", directory, e);
        } finally {
            // Free the reserved space: JRaft writes its meta file next, and halts the node if that fails.
            ballast.drop();
        }
    }

    /**
     * Loads a snapshot.
     *
     * @throws DamagedStorageException if it is corrupt, is from another cluster, or is not the table that was saved
     *     there
     */
    public LoadedSnapshot load(SnapshotReader reader) throws DamagedStorageException {
        Path file = Path.of(reader.getPath()).resolve(DataDirectory.OFFSETS_FILE);
        LoadedSnapshot loaded;
        try {
            loaded = loader.load(file);
        } catch (IOException e) {
            throw new DamagedStorageException(file, "the snapshot cannot be loaded: " + e, StorageInspection.REMEDY, e);
        }
        if (!loaded.origin().clusterId().equals(origin.clusterId())) {
            throw new DamagedStorageException(
                    file,
                    "it belongs to clusterId=" + loaded.origin().clusterId() + ", not to clusterId="
                            + origin.clusterId(),
                    StorageInspection.REMEDY);
        }
        SnapshotMeta meta = reader.load();
        if (meta == null || loaded.summary().index() > meta.getLastIncludedIndex()) {
            throw new DamagedStorageException(
                    file,
                    "it has index=" + loaded.summary().index() + ", but its snapshot directory is for index="
                            + (meta == null ? "?" : meta.getLastIncludedIndex()),
                    StorageInspection.REMEDY);
        }
        Optional<String> contradiction =
                SnapshotMark.contradiction(reader.getFileMeta(DataDirectory.OFFSETS_FILE), loaded.summary());
        if (contradiction.isPresent()) {
            throw new DamagedStorageException(file, contradiction.get(), StorageInspection.REMEDY);
        }
        return loaded;
    }

    /** Rejects further saves. A save in progress still completes. */
    @Override
    public void close() {
        thread.shutdown();
    }
}
