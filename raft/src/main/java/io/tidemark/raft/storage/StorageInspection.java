package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import io.tidemark.core.offset.OffsetTable;
import io.tidemark.core.snapshot.LoadedSnapshot;
import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.raft.start.DirectoryFailedException;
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
 * Looks at what a node keeps for Raft before JRaft opens it: whether it is all there, whole, and fits together. Changes
 * nothing but what RocksDB changes on any opening.
 */
public final class StorageInspection {

    static final String REMEDY =
            "It was not used and not changed. If this node is a voter, run: tidemark member replace NODE"
                    + " --execute, and start the node when that command says so; it will begin empty and keep the old files as raft.lost-N.";

    private StorageInspection() {}

    /**
     * What was found, and nothing of it is damaged.
     *
     * @param missing which part is missing, or "" when all are there
     * @param used whether a part was ever written to: a term, a vote, an entry, a snapshot
     */
    public record Finding(String missing, boolean used) {

        public boolean complete() {
            return missing.isEmpty();
        }
    }

    /**
     * Looks at all of it.
     *
     * @param tables keeps the snapshot's, for JRaft to load
     * @throws DamagedStorageException when a part fails its checks, or the parts do not fit together
     * @throws DirectoryFailedException when it is kept from looking: by a full disk, a lock or a missing permission
     */
    public static Finding inspect(DataDirectory directory, SnapshotTables tables)
            throws DamagedStorageException, DirectoryFailedException {
        List<Path> missing = new ArrayList<>();
        // Loaded to see that it can be: JRaft would only say that it could not start.
        long snapshotIndex =
                readSnapshot(directory, tables).map(SavedTable::index).orElse(0L);
        boolean used = snapshotIndex > 0;
        if (Files.exists(directory.raftMetaFile())) {
            used |= !readPromise(directory).equals(RaftMetaFile.Promise.NONE);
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
        if (RocksLog.exists(directory.log())) {
            try (RocksLog log = RocksLog.open(directory.log(), true)) {
                if (recorded.index() == 0 && log.isUnfinished()) { // a first start goes on with making it
                    missing.add(directory.log());
                } else {
                    VerifiedLog.Extent extent = verify(log, recorded, directory, snapshotIndex, configuration -> {});
                    used |= extent.end() > 0;
                }
            } catch (RocksDBException e) {
                throw unreadable(directory.log(), e);
            }
        } else {
            missing.add(directory.log());
        }
        return new Finding(missing.isEmpty() ? "" : "nothing is left of " + missing.get(0), used);
    }

    static RaftMetaFile.Promise readPromise(DataDirectory directory)
            throws DamagedStorageException, DirectoryFailedException {
        Path file = directory.raftMetaFile();
        try {
            return new RaftMetaFile(directory).read();
        } catch (NoSuchFileException e) {
            throw missing(file);
        } catch (IOException e) {
            throw damaged(file, e);
        }
    }

    static LogEnd readLogEnd(DataDirectory directory) throws DamagedStorageException, DirectoryFailedException {
        Path file = directory.logEndFile();
        try {
            return LogEnd.open(directory);
        } catch (NoSuchFileException e) {
            throw missing(file);
        } catch (IOException e) {
            throw damaged(file, e);
        }
    }

    /**
     * Verifies a log, and that nothing is missing between it and the newest snapshot.
     *
     * @param recorded how far the log must reach at least
     * @param configurations is given the configurations in it
     */
    static VerifiedLog.Extent verify(
            RocksLog log,
            LogEnd.Place recorded,
            DataDirectory directory,
            long snapshotIndex,
            Consumer<ConfigurationEntry> configurations)
            throws DamagedStorageException {
        VerifiedLog.Extent extent = VerifiedLog.verify(log, recorded, configurations);
        if (snapshotIndex < extent.firstIndex() - 1) {
            throw new DamagedStorageException(
                    directory.snapshots(),
                    "the log begins at index=" + extent.firstIndex() + ", but the newest snapshot is of index="
                            + snapshotIndex,
                    REMEDY);
        }
        return extent;
    }

    /**
     * The newest snapshot as it was loaded from the disk, and passed its checks.
     *
     * @param meta what JRaft knows of it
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
                throw new DamagedStorageException(meta, "it is not of index=" + snapshot.index(), REMEDY);
            }
        } catch (NoSuchFileException e) {
            throw missing(meta);
        } catch (IOException e) {
            throw damaged(meta, e);
        }
        try {
            LoadedSnapshot loaded = tables.check(snapshot.offsets());
            Optional<String> contradiction = TableMark.contradiction(content.table(), loaded.summary());
            if (contradiction.isPresent()) {
                throw new DamagedStorageException(snapshot.offsets(), contradiction.get(), REMEDY);
            }
            return new SavedTable(content.meta(), loaded.table());
        } catch (IOException e) {
            throw damaged(snapshot.offsets(), e);
        }
    }

    private static Optional<NewestSnapshot> newestSnapshot(DataDirectory directory)
            throws DamagedStorageException, DirectoryFailedException {
        try {
            return NewestSnapshot.find(directory);
        } catch (IOException e) {
            throw damaged(directory.snapshots(), e);
        }
    }

    static DamagedStorageException missing(Path file) {
        return new DamagedStorageException(file, "it is missing", REMEDY);
    }

    /** A log that RocksDB opened and cannot read. */
    static DamagedStorageException unreadable(Path log, RocksDBException cause) {
        return new DamagedStorageException(log, "the log cannot be read: " + cause.getMessage(), REMEDY, cause);
    }

    /**
     * A part that cannot be read, with what is wrong and what to do.
     *
     * @throws DirectoryFailedException when this user may not read it, which says nothing of what is in it
     */
    public static DamagedStorageException damaged(Path file, IOException cause) throws DirectoryFailedException {
        if (cause instanceof AccessDeniedException) {
            throw new DirectoryFailedException("read", file, cause);
        }
        String damage = cause instanceof DamagedFileException damagedFile ? damagedFile.damage() : cause.toString();
        return new DamagedStorageException(file, damage, REMEDY, cause);
    }
}
