package io.tidemark.raft.identity;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.rpc.BoltProperties;
import io.tidemark.raft.start.DirectoryFailedException;
import io.tidemark.raft.start.DirectoryInUseException;
import io.tidemark.raft.start.StoreStartException;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.raft.storage.DirectoryLock;
import io.tidemark.raft.storage.InspectedLog;
import io.tidemark.raft.storage.SnapshotTables;
import io.tidemark.raft.storage.StorageInspection;
import io.tidemark.raft.thread.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's data directory: its lock, its inspection, and the table and log that the inspection has loaded. After an ordinary
 * restart, the inspection can run on its own thread while the process opens its ports. Not thread-safe.
 */
public final class NodeStorage implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStorage.class);

    private final DataDirectory directory;
    private final SnapshotTables tables = new SnapshotTables();
    private final InspectedLog log = new InspectedLog();
    private final FutureTask<StorageInspection.Finding> inspection;
    private final Thread inspector;
    private @Nullable DirectoryLock lock;

    /** Touches no file. */
    public NodeStorage(DataDirectory directory) {
        this.directory = directory;
        inspection = new FutureTask<>(() -> StorageInspection.inspect(directory, tables, log));
        inspector = Threads.create("storage-inspection", inspection);
    }

    /**
     * Locks the directory and starts the inspection, if this node can use the directory as it is. {@link NodeIdentity} handles
     * and reports every other case, such as a successor that it must adopt first. Call at most once.
     *
     * @return whether the inspection has started
     */
    public boolean inspectInBackground(String nodeId) {
        if (!Files.exists(directory.identityFile())) {
            return false;
        }
        BoltProperties.set(); // the identity and the log load classes of JRaft
        try {
            lock();
            if (directory.hasSuccessor() || !isUsableBy(nodeId)) {
                return false;
            }
        } catch (StoreStartException | IOException e) {
            LOG.debug("the storage is not inspected early; opening the store repeats the failed step", e);
            return false;
        }
        inspector.start();
        return true;
    }

    private boolean isUsableBy(String nodeId) throws IOException {
        return new IdentityFile(directory)
                .read()
                .filter(own -> own.nodeId().equals(nodeId) && own.initialFormatLevel() <= FormatLevel.NEWEST)
                .isPresent();
    }

    /** Locks the directory until {@link #close}, unless it is already locked by this object. */
    public void lock() throws DirectoryInUseException, DirectoryFailedException {
        if (lock == null) {
            lock = DirectoryLock.acquire(directory);
        }
    }

    /** Returns the result of the inspection, and runs it if it has not started. The directory must be locked. */
    StorageInspection.Finding inspect() throws StoreStartException {
        Threads.joinUninterruptibly(inspector);
        inspection.run();
        try {
            return inspection.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof StoreStartException rejection) {
                throw rejection;
            }
            throw new IllegalStateException("cannot inspect " + directory.root() + ": " + e.getCause(), e);
        } catch (InterruptedException e) {
            throw new AssertionError("a completed task does not wait", e);
        }
    }

    /** Drops the inspected table and closes the inspected log. Call before the files are moved or created again. */
    void discardInspected() {
        Threads.joinUninterruptibly(inspector);
        log.close();
        tables.forget();
    }

    public DataDirectory directory() {
        return directory;
    }

    public SnapshotTables tables() {
        return tables;
    }

    public InspectedLog log() {
        return log;
    }

    /** Waits for the inspection, and unlocks the directory. May be called again. */
    @Override
    public void close() {
        discardInspected();
        if (lock != null) {
            lock.close();
            lock = null;
        }
    }
}
