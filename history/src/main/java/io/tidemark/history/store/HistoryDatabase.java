package io.tidemark.history.store;

import io.tidemark.raft.thread.ResourceStack;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.Priority;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The RocksDB instance of a history store; {@link HistoryKeys} has its layout. Thread-safe, but must not be closed while it is
 * in use. It takes at most about 25 MiB of native memory and 64 file descriptors.
 */
final class HistoryDatabase implements AutoCloseable {

    private static final long MIB = 1 << 20;
    private static final String SAMPLES = "samples";
    private static final String STAGED_SUFFIX = ".staged";

    private final ResourceStack resources = new ResourceStack();
    private final AtomicLong stagedFiles = new AtomicLong();
    private final Path directory;
    private final Options sampleOptions;
    private final WriteOptions unsynced;
    private final WriteOptions synced;
    private final RocksDB db;
    private final ColumnFamilyHandle events;
    private final ColumnFamilyHandle samples;

    /** Opens or creates the database. */
    HistoryDatabase(Path directory) throws RocksDBException, IOException {
        this.directory = directory;
        Files.createDirectories(directory);
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(path -> path.toString().endsWith(STAGED_SUFFIX))
                    .toList()) {
                Files.delete(file);
            }
        }
        RocksDB.loadLibrary();
        // The Raft log's database shares these pools. Each database runs one job per pool at a time, so with a second
        // thread, a long compaction or a hung flush here cannot stall the log.
        Env.getDefault().incBackgroundThreadsIfNeeded(2, Priority.HIGH).incBackgroundThreadsIfNeeded(2, Priority.LOW);
        LRUCache cache = resources.add(new LRUCache(16 * MIB, 0));
        DBOptions options = resources.add(databaseOptions());
        ColumnFamilyOptions ofEvents = resources.add(familyOptions(cache));
        // Samples never overlap, so RocksDB puts each file on the last level, where it can be deleted as a whole.
        ColumnFamilyOptions ofSamples = resources.add(familyOptions(cache).setDisableAutoCompactions(true));
        sampleOptions = resources.add(new Options(options, ofSamples));
        unsynced = resources.add(new WriteOptions());
        synced = resources.add(new WriteOptions().setSync(true));
        List<ColumnFamilyHandle> families = new ArrayList<>();
        try {
            db = resources.add(RocksDB.open(
                    options,
                    directory.toString(),
                    List.of(
                            new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, ofEvents),
                            new ColumnFamilyDescriptor(SAMPLES.getBytes(StandardCharsets.US_ASCII), ofSamples)),
                    families));
        } catch (RocksDBException e) {
            resources.close();
            throw e;
        }
        events = resources.add(families.get(0));
        samples = resources.add(families.get(1));
    }

    /**
     * The default recovery mode keeps a prefix of the write-ahead log. The coverage is written after the events that it
     * covers, so a lost tail becomes a gap.
     */
    private static DBOptions databaseOptions() {
        return new DBOptions()
                .setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                .setParanoidChecks(true)
                .setAllowFAllocate(false)
                .setMaxBackgroundJobs(2)
                .setMaxFileOpeningThreads(1)
                .setMaxOpenFiles(64)
                .setTableCacheNumshardbits(0)
                .setSkipStatsUpdateOnDbOpen(true)
                .setMaxTotalWalSize(4 * MIB)
                .setMaxManifestFileSize(MIB)
                .setKeepLogFileNum(2)
                .setMaxLogFileSize(MIB / 4)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setStatsDumpPeriodSec(0);
    }

    private static ColumnFamilyOptions familyOptions(LRUCache cache) {
        return new ColumnFamilyOptions()
                .setWriteBufferSize(4 * MIB)
                .setMaxWriteBufferNumber(2)
                .setTargetFileSizeBase(16 * MIB)
                .setMaxBytesForLevelBase(32 * MIB)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(cache)
                        .setBlockSize(8 * 1024)
                        .setIndexType(IndexType.kTwoLevelIndexSearch)
                        .setCacheIndexAndFilterBlocks(true));
    }

    byte @Nullable [] get(byte[] key) throws RocksDBException {
        return db.get(key);
    }

    /** Writes the metadata, and makes it and all earlier writes durable. */
    void putMetadata(byte[] value) throws RocksDBException {
        db.put(synced, HistoryKeys.metadata(), value);
    }

    void write(WriteBatch batch) throws RocksDBException {
        db.write(unsynced, batch);
    }

    RocksIterator events() {
        return db.newIterator(events);
    }

    RocksIterator samples() {
        return db.newIterator(samples);
    }

    /** Returns the approximate size of the events on disk. */
    long eventBytes() throws RocksDBException {
        return db.getLongProperty(events, "rocksdb.live-sst-files-size")
                + db.getLongProperty(events, "rocksdb.cur-size-all-mem-tables");
    }

    /** Frees the space of deleted events. */
    void compactEvents() throws RocksDBException {
        db.compactRange(events);
    }

    /** Lists the samples, oldest first. Reads no table file. */
    List<StoredSample> listSamples() {
        return db.getLiveFilesMetaData().stream()
                .filter(file -> SAMPLES.equals(new String(file.columnFamilyName(), StandardCharsets.US_ASCII)))
                .map(file -> StoredSample.ofEnd(file.largestKey(), file.size()))
                .sorted(StoredSample.ORDER)
                .toList();
    }

    SampleFile newSample() throws RocksDBException {
        return new SampleFile(directory.resolve(stagedFiles.incrementAndGet() + STAGED_SUFFIX), sampleOptions);
    }

    /** Moves a finished file into the database. */
    void add(SampleFile file) throws RocksDBException {
        try (IngestExternalFileOptions options = new IngestExternalFileOptions()) {
            db.ingestExternalFile(samples, List.of(file.path().toString()), options.setMoveFiles(true));
        }
    }

    /** Deletes the files of samples. Open iterators can still read them. */
    void delete(List<StoredSample> gone) throws RocksDBException {
        List<byte[]> ranges = new ArrayList<>();
        for (StoredSample sample : gone) {
            ranges.add(sample.prefix());
            ranges.add(HistoryKeys.sampleEnd(sample.at(), sample.level()));
        }
        db.deleteFilesInRanges(samples, ranges, true);
    }

    @Override
    public void close() {
        resources.close();
    }

    /** Returns the size of a closed database. */
    static long bytes(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return 0;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    /** Deletes a closed database. Keeps the directory, which may be a mount point or a link to another disk. */
    static void destroy(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        // Write-ahead logs go first: RocksDB cannot create a database in a directory that still has one.
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                Files.delete(file);
            }
        }
    }
}
