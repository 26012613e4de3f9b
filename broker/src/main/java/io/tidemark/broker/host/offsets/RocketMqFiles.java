package io.tidemark.broker.host.offsets;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.broker.host.log.LogBeforeFiles;
import io.tidemark.broker.sync.port.JournalFile;
import io.tidemark.broker.sync.port.SavedFile;
import io.tidemark.broker.sync.port.StoreFiles;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The files of a broker's store. Must be created before the broker starts its store. */
public final class RocketMqFiles implements StoreFiles {
    /** Both lines of the file have this size. They fill one sector, so that they can be overwritten in place. */
    private static final int RECORD_BYTES = 256;

    /** A level and its offset. No other key of the delay file is a number. */
    private static final Pattern LEVEL = Pattern.compile("[{,]\\s*\"?\\d+\"?\\s*:\\s*(\\d{1,15})");

    /** The line after the record: the name of the last start, and the time of the write in milliseconds. */
    private static final Pattern START = Pattern.compile("lock=(\\d{1,18}) written=(\\d{1,18})");

    /** Archives keep file times only in seconds. */
    private static final long PRECISION_MILLIS = 1_100;

    private final File lock;
    private final long previousStart;
    private final boolean hasUnrecordedStart;
    private final Path record;
    private final SavedFile offsetFile;
    private final ConfigFile delayFile;
    private final JournalFile standbyFile;
    private final String recordAtStart;
    private final boolean recordFollowsLastStart;
    private final boolean recordFollowsBackup;

    /** Stands in for the offset file if the broker uses RocksDB. RocketMQ writes the lock file at every start. */
    private static final class LockFile implements SavedFile {
        private final File lock;
        private final long loadedDigest;
        private long digest;

        LockFile(File lock) {
            this.lock = lock;
            this.loadedDigest = digest(lock);
            this.digest = loadedDigest;
        }

        /** Uses the time only as a name for a start, in seconds because archives keep no more. */
        private static long digest(File lock) {
            return 1 + (lock.length() == 0 ? 0 : Math.abs(lock.lastModified() / 1_000));
        }

        @Override
        public long loadedDigest() {
            return loadedDigest;
        }

        @Override
        public long backupDigest() {
            return MISSING;
        }

        @Override
        public long changeTime() {
            return digest(lock);
        }

        @Override
        public long pollSaved() {
            long before = digest;
            digest = digest(lock);
            return digest == before ? MISSING : digest;
        }
    }

    /**
     * @param offsetFile null if the broker keeps its offsets in RocksDB
     */
    public RocketMqFiles(Path storeDirectory, @Nullable Path offsetFile, Path delayFile, LogBeforeFiles log)
            throws IOException {
        this.lock = storeDirectory.resolve("lock").toFile();
        this.previousStart = LockFile.digest(lock);
        this.record = storeDirectory.resolve("tidemark.started");
        this.offsetFile = offsetFile == null ? new LockFile(lock) : new ConfigFile(offsetFile, log::coversOffsets);
        this.delayFile = new ConfigFile(delayFile, log::flush);
        this.standbyFile = new StandbyFile(storeDirectory);
        this.recordAtStart = readLine(record, 0);
        this.hasUnrecordedStart = namesOtherStart(record, lock);
        // The lock file is created when the store is loaded, but stays empty until the first start.
        this.recordFollowsLastStart =
                lock.length() == 0 || lock.lastModified() <= record.toFile().lastModified();
        this.recordFollowsBackup = offsetFile == null
                || ConfigFile.backup(offsetFile).toFile().lastModified()
                        <= record.toFile().lastModified();
    }

    /** A plain copy of the store changes the lock's time too. But it also changes the record's, to about the same time. */
    private static boolean namesOtherStart(Path record, File lock) throws IOException {
        Matcher start = START.matcher(readLine(record, 1));
        long recordMillis = record.toFile().lastModified();
        return start.lookingAt()
                && lock.length() > 0
                && Long.parseLong(start.group(1)) != LockFile.digest(lock)
                && Math.abs(recordMillis - Long.parseLong(start.group(2))) <= PRECISION_MILLIS
                && Math.abs(recordMillis - lock.lastModified()) > PRECISION_MILLIS;
    }

    private static String padded(String line) {
        return String.format("%-" + (RECORD_BYTES - 1) + "s\n", line);
    }

    private static String readLine(Path file, long index) throws IOException {
        if (!Files.exists(file)) {
            return "";
        }
        try (FileChannel channel = FileChannel.open(file)) {
            ByteBuffer bytes = ByteBuffer.allocate(RECORD_BYTES);
            return new String(bytes.array(), 0, Math.max(0, channel.read(bytes, index * RECORD_BYTES)), UTF_8);
        }
    }

    @Override
    public boolean hasOffsetFile() {
        return offsetFile instanceof ConfigFile;
    }

    @Override
    public SavedFile offsetFile() {
        return offsetFile;
    }

    @Override
    public SavedFile delayFile() {
        return delayFile;
    }

    @Override
    public long savedDeliveries() {
        try {
            long sum = 0;
            for (Matcher level = LEVEL.matcher(delayFile.text()); level.find(); ) {
                sum += Long.parseLong(level.group(1));
            }
            return sum;
        } catch (IOException replacedMeanwhile) {
            return -1;
        }
    }

    @Override
    public JournalFile standbyFile() {
        return standbyFile;
    }

    @Override
    public String record() {
        return recordAtStart;
    }

    @Override
    public boolean recordFollowsLastStart() {
        return recordFollowsLastStart;
    }

    @Override
    public boolean recordFollowsBackup() {
        return recordFollowsBackup;
    }

    @Override
    public boolean hasUnrecordedStart() {
        return hasUnrecordedStart;
    }

    @Override
    public boolean isLocked() {
        return LockFile.digest(lock) != previousStart;
    }

    @Override
    public void writeRecord(String text) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(record.toFile(), "rw")) {
            String start = "lock=" + LockFile.digest(lock) + " written=" + System.currentTimeMillis();
            file.write((padded(text) + padded(start)).getBytes(UTF_8));
            file.getFD().sync();
        }
    }
}
