package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.raft.start.DirectoryFailedException;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.snapshot.LoadedSnapshot;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.rocksdb.RocksDBException;

/**
 * Checks that a node's Raft storage is complete, intact and consistent before JRaft opens it. Changes nothing, except
 * what RocksDB changes whenever it opens a database, and that it adopts a {@link PublishedSnapshot}.
 */
public final class StorageInspection {

    static final String REMEDY =
            "It was not used and not changed. If this node is a voter, run: tidemark member replace NODE"
                    + " --execute, and start the node when that command asks you to; it will begin empty and keep the old files as raft.lost-N.";

    private StorageInspection() {}

    /**
     * The result of an inspection that found no corruption.
     *
     * @param missing a description of the missing part, or "" if the storage is complete
     * @param used whether the storage contains a term, a vote, an entry or a snapshot
     */
    public record Finding(String missing, boolean used) {

        public boolean complete() {
            return missing.isEmpty();
        }
    }

    /**
     * Inspects the whole storage.
     *
     * @param tables caches the snapshot's table for JRaft to load
     * @throws DamagedStorageException if a part is corrupt, or the parts are inconsistent
     * @throws DirectoryFailedException if a full disk, a lock or a missing permission prevents the inspection
     */
    public static Finding inspect(DataDirectory directory, SnapshotTables tables)
            throws DamagedStorageException, DirectoryFailedException {
        try (InspectedLog log = new InspectedLog()) {
            return inspect(directory, tables, log);
        }
    }

    /**
     * Inspects the whole storage, as {@link #inspect(DataDirectory, SnapshotTables)} does.
     *
     * @param inspected receives the open log, if it is intact
     */
    public static Finding inspect(DataDirectory directory, SnapshotTables tables, InspectedLog inspected)
            throws DamagedStorageException, DirectoryFailedException {
        directory.requireAccess();
        PublishedSnapshot.adopt(directory, DiskSpace::usableBytes);
        List<Path> missing = new ArrayList<>();
        // Load the snapshot to verify it. JRaft would report only that it could not start.
        long snapshotIndex =
                readSnapshot(directory, tables).map(SavedTable::index).orElse(0L);
        boolean used = snapshotIndex > 0;
        if (Files.exists(directory.raftMetaFile())) {
            used |= !readPromise(directory).isNone();
        } else {
            missing.add(directory.raftMetaFile());
        }
        LogEnd.Place recorded = LogEnd.Place.NONE;
        if (Files.exists(directory.logEndFile())) {
            recorded = readLogEnd(directory).recorded();
            used |= recorded.index() > 0;
        } else {
            missing.add(directory.logEndFile());
        }
        Optional<InspectedLog.Verified> log = openLog(directory, recorded, snapshotIndex);
        if (log.isPresent()) {
            inspected.keep(log.get());
            used |= log.get().extent().end() > 0;
        } else {
            missing.add(directory.log());
        }
        return new Finding(missing.isEmpty() ? "" : "there is no " + missing.get(0), used);
    }

    /** Opens and verifies the log, which the caller must close; empty when there is none. */
    private static Optional<InspectedLog.Verified> openLog(
            DataDirectory directory, LogEnd.Place recorded, long snapshotIndex)
            throws DamagedStorageException, DirectoryFailedException {
        if (!RocksLog.exists(directory.log())) {
            return Optional.empty();
        }
        RocksLog log = RocksLog.open(directory.log(), true);
        InspectedLog.Verified verified = null;
        try {
            // An unfinished log means an interrupted first start, which creates the log again.
            if (recorded.index() != 0 || !log.isUnfinished()) {
                PublishedSnapshot.compact(directory, log);
                List<ConfigurationEntry> configurations = new ArrayList<>();
                LogTail tail = LogTail.after(snapshotIndex);
                VerifiedLog.Extent extent = VerifiedLog.verify(log, recorded, configurations::add, tail);
                requireNoGap(extent, directory, snapshotIndex);
                verified = new InspectedLog.Verified(log, extent, configurations, tail);
            }
            return Optional.ofNullable(verified);
        } catch (RocksDBException e) {
            throw unreadable(directory.log(), e);
        } finally {
            if (verified == null) {
                log.close();
            }
        }
    }

    static RaftMetaFile.Promise readPromise(DataDirectory directory)
            throws DamagedStorageException, DirectoryFailedException {
        Path file = directory.raftMetaFile();
        try {
            return new RaftMetaFile(directory).read();
        } catch (NoSuchFileException e) {
            throw missing(file);
        } catch (IOException e) {
            throw corruption(file, e);
        }
    }

    static LogEnd readLogEnd(DataDirectory directory) throws DamagedStorageException, DirectoryFailedException {
        Path file = directory.logEndFile();
        try {
            return LogEnd.open(directory);
        } catch (NoSuchFileException e) {
            throw missing(file);
        } catch (IOException e) {
            throw corruption(file, e);
        }
    }

    /**
     * Verifies a log, and that there is no gap between it and the newest snapshot.
     *
     * @param recorded the recorded end, which the log must reach
     * @param configurations receives the configurations in the log
     */
    static VerifiedLog.Extent verify(
            RocksLog log,
            LogEnd.Place recorded,
            DataDirectory directory,
            long snapshotIndex,
            Consumer<ConfigurationEntry> configurations)
            throws DamagedStorageException {
        VerifiedLog.Extent extent = VerifiedLog.verify(log, recorded, configurations, LogTail.none());
        requireNoGap(extent, directory, snapshotIndex);
        return extent;
    }

    private static void requireNoGap(VerifiedLog.Extent extent, DataDirectory directory, long snapshotIndex)
            throws DamagedStorageException {
        if (snapshotIndex < extent.firstIndex() - 1) {
            throw new DamagedStorageException(
                    directory.snapshots(),
                    "the log begins at index=" + extent.firstIndex() + ", but the newest snapshot ends at index="
                            + snapshotIndex,
                    REMEDY);
        }
    }

    /**
     * The newest snapshot, loaded and verified.
     *
     * @param meta JRaft's metadata for it
     */
    record SavedTable(SnapshotMeta meta, OffsetTable table) {

        long index() {
            return meta.getLastIncludedIndex();
        }
    }

    /** Loads the newest snapshot; empty when there is none. */
    static Optional<SavedTable> readSnapshot(DataDirectory directory, SnapshotTables tables)
            throws DamagedStorageException, DirectoryFailedException {
        Optional<NewestSnapshot> newest = newestSnapshot(directory);
        return newest.isPresent() ? Optional.of(readSnapshot(newest.get(), tables)) : Optional.empty();
    }

    private static SavedTable readSnapshot(NewestSnapshot snapshot, SnapshotTables tables)
            throws DamagedStorageException, DirectoryFailedException {
        Path meta = snapshot.offsets().resolveSibling(Snapshot.JRAFT_SNAPSHOT_META_FILE);
        SnapshotMetaFile.Content content;
        try {
            content = SnapshotMetaFile.read(meta);
            if (content.meta().getLastIncludedIndex() != snapshot.index()) {
                throw new DamagedStorageException(
                        meta, "it does not match its directory's index=" + snapshot.index(), REMEDY);
            }
        } catch (NoSuchFileException e) {
            throw missing(meta);
        } catch (IOException e) {
            throw corruption(meta, e);
        }
        try {
            LoadedSnapshot loaded = tables.check(snapshot.offsets());
            Optional<String> contradiction = SnapshotMark.contradiction(content.table(), loaded.summary());
            if (contradiction.isPresent()) {
                throw new DamagedStorageException(snapshot.offsets(), contradiction.get(), REMEDY);
            }
            return new SavedTable(content.meta(), loaded.table());
        } catch (IOException e) {
            throw corruption(snapshot.offsets(), e);
        }
    }

    private static Optional<NewestSnapshot> newestSnapshot(DataDirectory directory)
            throws DamagedStorageException, DirectoryFailedException {
        try {
            return NewestSnapshot.find(directory);
        } catch (IOException e) {
            throw corruption(directory.snapshots(), e);
        }
    }

    static DamagedStorageException missing(Path file) {
        return new DamagedStorageException(file, "it is missing", REMEDY);
    }

    /** Returns the exception for a log that RocksDB opened but cannot read. */
    static DamagedStorageException unreadable(Path log, RocksDBException cause) {
        return new DamagedStorageException(log, "the log cannot be read: " + cause.getMessage(), REMEDY, cause);
    }

    /**
     * Returns the exception for an unreadable file, with the cause and the remedy.
     *
     * @throws DirectoryFailedException if permission was denied, which does not imply corruption
     */
    public static DamagedStorageException corruption(Path file, IOException cause) throws DirectoryFailedException {
        if (cause instanceof AccessDeniedException) {
            throw new DirectoryFailedException("read", file, cause);
        }
        String corruption =
                cause instanceof CorruptFileException corruptFile ? corruptFile.corruption() : cause.toString();
        return new DamagedStorageException(file, corruption, REMEDY, cause);
    }
}
