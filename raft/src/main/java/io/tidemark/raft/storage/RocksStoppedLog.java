package io.tidemark.raft.storage;

import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.raft.start.DirectoryFailedException;
import io.tidemark.raft.start.DirectoryInUseException;
import io.tidemark.table.stopped.LoggedEntry;
import io.tidemark.table.stopped.StoppedLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.rocksdb.RocksDBException;

/**
 * Reads the log of a stopped node. Takes a shared lock on the directory, so that no node starts on it, and opens
 * RocksDB read-only.
 *
 * <p>A starting node rejects a log at the first problem. This reader continues, to show which entries are intact.
 */
public final class RocksStoppedLog implements StoppedLog {

    @Override
    public void read(String directory, String logPath, long from, long to, Visitor visitor) throws IOException {
        Path root = Path.of(directory);
        DataDirectory data = logPath.isEmpty() ? DataDirectory.at(root) : new DataDirectory(root, Path.of(logPath));
        try {
            data.requireAccess();
        } catch (DirectoryFailedException e) {
            throw new IOException(e.getMessage(), e);
        }
        if (!RocksLog.exists(data.log())) {
            throw new IOException("there is no Raft log in " + data.log()
                    + ". Specify a node's storePathRootDir, and its logPath if that is set.");
        }
        Optional<DirectoryLock> shared = share(data);
        try {
            read(data, new LogReading(from, to, visitor));
        } finally {
            shared.ifPresent(DirectoryLock::close);
        }
    }

    private static Optional<DirectoryLock> share(DataDirectory data) throws IOException {
        try {
            return DirectoryLock.share(data);
        } catch (DirectoryInUseException e) {
            throw new IOException(
                    "a running process uses " + data.root() + ". Stop the node, or inspect a copy of the directory.",
                    e);
        }
    }

    private static void read(DataDirectory data, LogReading reading) throws IOException {
        reading.mustReach(recordedEnd(data, reading));
        try (RocksLog log = open(data, reading)) {
            reading.beginAt(firstIndex(log, reading));
            boolean more = true;
            while (more) {
                more = readUntilCorrupt(log, reading);
            }
        } catch (RocksDBException e) {
            reading.report(LoggedEntry.problem(
                    null, "RocksDB cannot continue reading at index=" + reading.next() + ": " + e.getMessage()));
            return;
        }
        reading.end();
    }

    /** Reads to the end of the log, or to a corrupt range, which it reports and skips. Returns whether to continue. */
    private static boolean readUntilCorrupt(RocksLog log, LogReading reading) throws IOException, RocksDBException {
        try {
            log.forEachFrom(reading.next(), reading::take);
            return false;
        } catch (RocksDBException e) {
            OptionalLong behind = log.firstReadableAfter(reading.next());
            if (behind.isEmpty()) {
                throw e;
            }
            return reading.passOver(behind.getAsLong(), "RocksDB cannot read it: " + e.getMessage());
        }
    }

    private static RocksLog open(DataDirectory data, LogReading reading) throws IOException, RocksDBException {
        try {
            return RocksLog.openReadOnly(data.log(), false);
        } catch (RocksDBException e) {
            reading.report(LoggedEntry.problem(
                    null,
                    "RocksDB cannot open the log, so a node cannot start on it: " + e.getMessage()
                            + "; the entries that are still readable follow"));
            return RocksLog.openReadOnly(data.log(), true);
        }
    }

    private static long firstIndex(RocksLog log, LogReading reading) throws IOException {
        String problem = "the log's first index is not recorded";
        try {
            Long first = log.firstIndex();
            if (first != null && first >= 1) {
                return first;
            }
        } catch (RocksDBException e) {
            problem = "the log's first index cannot be read: " + e.getMessage();
        }
        reading.report(LoggedEntry.problem(null, problem));
        return 1;
    }

    /** Returns the log's recorded end, or {@link LogEnd.Place#NONE} if the record is missing or corrupt. */
    private static LogEnd.Place recordedEnd(DataDirectory data, LogReading reading) throws IOException {
        try {
            return StorageInspection.readLogEnd(data).recorded();
        } catch (DamagedStorageException e) {
            reading.report(LoggedEntry.problem(
                    null, "the recorded end of the log is unknown: " + e.file() + ": " + e.corruption()));
            return LogEnd.Place.NONE;
        } catch (DirectoryFailedException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
