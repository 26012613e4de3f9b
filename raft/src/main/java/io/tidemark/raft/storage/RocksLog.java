package io.tidemark.raft.storage;

import io.tidemark.raft.start.DamagedStorageException;
import io.tidemark.raft.start.DirectoryFailedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.CompressionType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Status;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Stores log entries in RocksDB, as bytes by index. Thread-safe, but must not be closed while it is in use.
 *
 * <pre>
 * key: the index, 8 bytes, big-endian          value: the entry, see StoredEntry
 * key: 0, an index that no entry has           value: the first index, 8 bytes, big-endian
 * </pre>
 *
 * <p>There is one column family, and each change is one write batch. So a suffix is removed atomically, and a prefix is
 * dropped by changing the first index. Entries before the first index are not part of the log, even if they are still
 * stored.
 */
final class RocksLog implements AutoCloseable {

    private static final long MIB = 1 << 20;
    private static final long FIRST_INDEX_KEY = 0;

    /** RocksDB's pointer to its newest state; a directory without it is not a database. */
    private static final String CURRENT = "CURRENT";

    /** Held by the process that has the database open. */
    private static final String LOCK = "LOCK";

    private final Path directory;
    private final LRUCache cache;
    private final Options options;
    private final WriteOptions writes;
    private final RocksDB db;

    /** This process has removed all entries before this index. Guarded by this. */
    private long removedBefore = 1;

    private RocksLog(Path directory, LRUCache cache, Options options, WriteOptions writes, RocksDB db) {
        this.directory = directory;
        this.cache = cache;
        this.options = options;
        this.writes = writes;
        this.db = db;
    }

    static boolean exists(Path directory) {
        return Files.exists(directory.resolve(CURRENT));
    }

    /** Creates an empty log that starts at this index. Leaves an existing empty log unchanged. */
    static void create(Path directory, long firstIndex) throws IOException {
        try (RocksLog log = open(directory, true, true)) {
            if (log.db.get(key(FIRST_INDEX_KEY)) == null) {
                log.db.put(log.writes, key(FIRST_INDEX_KEY), key(firstIndex));
            }
        } catch (RocksDBException e) {
            throw new IOException("cannot create a log in " + directory, e);
        }
        DurableFiles.syncDirectory(directory);
    }

    /**
     * Opens an existing log.
     *
     * @param sync whether every write is fsynced
     * @throws DamagedStorageException if the log is missing, or RocksDB finds it corrupt
     * @throws DirectoryFailedException if the disk is full or the log cannot be locked
     */
    static RocksLog open(Path directory, boolean sync) throws DamagedStorageException, DirectoryFailedException {
        if (!exists(directory)) {
            throw new DamagedStorageException(directory, "there is no log", StorageInspection.REMEDY);
        }
        try {
            return open(directory, sync, false);
        } catch (RocksDBException e) {
            if (isRejected(directory, e)) {
                // The log is intact, so the error must not advise replacing this member.
                throw new DirectoryFailedException("open the log in", directory, new IOException(e));
            }
            throw new DamagedStorageException(
                    directory, "the log cannot be opened: " + e.getMessage(), StorageInspection.REMEDY, e);
        }
    }

    /**
     * Opens a log read-only, without changing its directory.
     *
     * @param corrupt whether to skip corrupt records in RocksDB's write-ahead log instead of failing
     */
    static RocksLog openReadOnly(Path directory, boolean corrupt) throws RocksDBException {
        RocksDB.loadLibrary();
        LRUCache cache = new LRUCache(8 * MIB);
        Options options = options(cache, false);
        if (corrupt) {
            options.setWalRecoveryMode(WALRecoveryMode.SkipAnyCorruptedRecords).setParanoidChecks(false);
        }
        WriteOptions writes = new WriteOptions();
        try {
            RocksDB db = RocksDB.openReadOnly(options, directory.toString());
            return new RocksLog(directory, cache, options, writes, db);
        } catch (RocksDBException e) {
            close(writes, options, cache);
            throw e;
        }
    }

    /**
     * Whether opening failed because the disk is full or the lock is unavailable (held by another process, or created
     * by another user). RocksDB has no error code for the lock, but its message names the lock file.
     */
    private static boolean isRejected(Path directory, RocksDBException failure) {
        Status status = failure.getStatus();
        boolean full = status != null && status.getSubCode() == Status.SubCode.NoSpace;
        String lock = directory.resolve(LOCK).toString();
        return full || String.valueOf(failure.getMessage()).contains(lock);
    }

    private static RocksLog open(Path directory, boolean sync, boolean create) throws RocksDBException {
        RocksDB.loadLibrary();
        LRUCache cache = new LRUCache(8 * MIB);
        Options options = options(cache, create);
        WriteOptions writes = new WriteOptions().setSync(sync);
        try {
            return new RocksLog(directory, cache, options, writes, RocksDB.open(options, directory.toString()));
        } catch (RocksDBException e) {
            close(writes, options, cache);
            throw e;
        }
    }

    /**
     * Returns the RocksDB options. Buffers are small, because a snapshot every few seconds keeps the log short.
     *
     * <p>The recovery mode matters most. RocksDB's default recovers up to the first corrupt record and silently drops
     * the rest. This mode tolerates only a torn last record, as a power cut leaves it. {@link LogEnd} then checks
     * whether the log still reaches its recorded end.
     */
    private static Options options(LRUCache cache, boolean create) {
        return new Options()
                .setCreateIfMissing(create)
                .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords)
                .setParanoidChecks(true)
                .setWriteBufferSize(16 * MIB)
                .setMaxWriteBufferNumber(3)
                .setMaxTotalWalSize(64 * MIB)
                .setTargetFileSizeBase(16 * MIB)
                .setMaxBytesForLevelBase(64 * MIB)
                .setLevel0FileNumCompactionTrigger(4)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setMaxBackgroundJobs(2)
                .setMaxOpenFiles(128)
                .setKeepLogFileNum(4)
                .setMaxLogFileSize(MIB)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setStatsDumpPeriodSec(0)
                .setTableFormatConfig(
                        new BlockBasedTableConfig().setBlockCache(cache).setBlockSize(16 * 1024));
    }

    /** Sets whether every write is fsynced. Call before other threads use the log. */
    void syncWrites(boolean sync) {
        writes.setSync(sync);
    }

    Path directory() {
        return directory;
    }

    /** The first index, or null when it was never written. */
    @Nullable
    Long firstIndex() throws RocksDBException {
        byte[] value = db.get(key(FIRST_INDEX_KEY));
        return value == null || value.length != Long.BYTES ? null : indexOf(value);
    }

    /** Whether the database lacks even a first index, which means that {@link #create} was interrupted. */
    boolean isUnfinished() throws RocksDBException {
        try (RocksIterator all = db.newIterator()) {
            all.seekToFirst();
            all.status();
            return !all.isValid();
        }
    }

    /** The bytes of an entry, or null when there is none. */
    byte @Nullable [] entry(long index) throws RocksDBException {
        return db.get(key(index));
    }

    /** Appends entries, starting at this index. */
    void append(long firstIndex, List<byte[]> entries) throws RocksDBException {
        try (WriteBatch batch = new WriteBatch()) {
            long index = firstIndex;
            for (byte[] entry : entries) {
                batch.put(key(index++), entry);
            }
            db.write(writes, batch);
        }
    }

    /**
     * Deletes a range and sets the first index, atomically.
     *
     * @param from the first index to delete
     * @param to one past the last index to delete
     */
    void delete(long from, long to, long firstIndex) throws RocksDBException {
        try (WriteBatch batch = new WriteBatch()) {
            if (from < to) {
                batch.deleteRange(key(from), key(to));
            }
            batch.put(key(FIRST_INDEX_KEY), key(firstIndex));
            db.write(writes, batch);
        }
    }

    /** Sets the first index, and leaves the entries before it to {@link #removeBefore}. */
    void beginAt(long firstIndex) throws RocksDBException {
        db.put(writes, key(FIRST_INDEX_KEY), key(firstIndex));
    }

    /**
     * Removes the entries before {@code index}, which must not exceed the first index, and frees whole files. Deletes
     * only the range added since the last call, because RocksDB's cost for overlapping range deletions is quadratic.
     */
    synchronized void removeBefore(long index) throws RocksDBException {
        if (index > removedBefore) {
            db.deleteRange(writes, key(removedBefore), key(index));
            db.deleteFilesInRanges(db.getDefaultColumnFamily(), List.of(key(removedBefore), key(index)), false);
            removedBefore = index;
        }
    }

    /** Visits the entries from this index on, in order, until the visitor returns false. */
    <E extends Exception> void forEachFrom(long index, EntryVisitor<E> visitor) throws E, RocksDBException {
        try (ReadOptions reads = new ReadOptions().setFillCache(false).setVerifyChecksums(true);
                RocksIterator entries = db.newIterator(reads)) {
            entries.seek(key(index));
            while (entries.isValid() && visitor.entry(entries.key(), entries.value())) {
                entries.next();
            }
            entries.status();
        }
    }

    /**
     * Returns the first readable index after an entry in a corrupt block or file; empty if there is none. Tries every
     * index, because RocksDB does not report where the corruption ends.
     */
    OptionalLong firstReadableAfter(long corrupt) {
        long last = corrupt;
        for (LiveFileMetaData file : db.getLiveFilesMetaData()) {
            if (file.largestKey().length == Long.BYTES) {
                last = Math.max(last, indexOf(file.largestKey()));
            }
        }
        // Entries after the last table file may exist only in the write-ahead log.
        for (long index = corrupt + 1; index <= last + 1; index++) {
            if (isReadable(index)) {
                return OptionalLong.of(index);
            }
        }
        return OptionalLong.empty();
    }

    /** Whether seeking to this index succeeds, by reaching either an entry or the end of the log. */
    private boolean isReadable(long index) {
        try (ReadOptions reads = new ReadOptions().setFillCache(false).setVerifyChecksums(true);
                RocksIterator entries = db.newIterator(reads)) {
            entries.seek(key(index));
            entries.status();
            return true;
        } catch (RocksDBException e) {
            return false;
        }
    }

    @Override
    public void close() {
        db.close();
        close(writes, options, cache);
    }

    private static void close(WriteOptions writes, Options options, LRUCache cache) {
        writes.close();
        options.close();
        cache.close();
    }

    static long indexOf(byte[] key) {
        return ByteBuffer.wrap(key).getLong();
    }

    private static byte[] key(long index) {
        return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
    }

    /** Receives stored entries in order. */
    interface EntryVisitor<E extends Exception> {

        /** Receives an entry, and returns whether to continue. */
        boolean entry(byte[] key, byte[] value) throws E;
    }
}
