package io.tidemark.broker.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.broker.sync.StoreFiles;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** The files of a broker's store. Must be created before the broker starts its store. */
final class RocketMqFiles implements StoreFiles {
    /** The record has a fixed size within one sector, so that it can be overwritten in place. */
    private static final int RECORD_BYTES = 256;

    private static final int BUFFER_BYTES = 64 * 1024;

    private final Path record;
    /** RocketMQ writes this file at every start. */
    private final File lock;

    private final @Nullable Path offsetFile;
    private final String recordAtStart;
    private final boolean recordFollowsLastStart;
    private final long loadedDigest;
    private final long backupDigest;

    private String fileStamp = "";
    private String backupStamp = "";
    private long digest;

    /** @param offsetFile null if the broker keeps its offsets in RocksDB */
    RocketMqFiles(Path storeDirectory, @Nullable Path offsetFile) throws IOException {
        this.record = storeDirectory.resolve("tidemark.started");
        this.lock = storeDirectory.resolve("lock").toFile();
        this.offsetFile = offsetFile;
        this.recordAtStart = readRecord(record);
        // The lock file is created when the store is loaded, but stays empty until the first start.
        this.recordFollowsLastStart =
                lock.length() == 0 || lock.lastModified() <= record.toFile().lastModified();
        if (offsetFile == null) {
            loadedDigest = lockDigest();
            backupDigest = MISSING;
        } else {
            fileStamp = stamp(offsetFile);
            backupStamp = stamp(backup(offsetFile));
            loadedDigest = digest(offsetFile, false);
            backupDigest = digest(backup(offsetFile), false);
        }
        digest = loadedDigest;
    }

    private static String readRecord(Path file) throws IOException {
        if (!Files.exists(file)) {
            return "";
        }
        try (FileChannel channel = FileChannel.open(file)) {
            ByteBuffer bytes = ByteBuffer.allocate(RECORD_BYTES);
            return new String(bytes.array(), 0, Math.max(0, channel.read(bytes)), UTF_8);
        }
    }

    @Override
    public boolean hasOffsetFile() {
        return offsetFile != null;
    }

    @Override
    public long loadedDigest() {
        return loadedDigest;
    }

    @Override
    public long backupDigest() {
        return backupDigest;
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
    public long pollSaved() throws IOException {
        if (offsetFile == null) {
            long before = digest;
            digest = lockDigest();
            return digest == before ? MISSING : digest;
        }
        String stamp = stamp(offsetFile);
        if (stamp.equals(fileStamp)) {
            return MISSING;
        }
        // The broker first replaces the backup. A change of the file alone is an operator's.
        String newBackupStamp = stamp(backup(offsetFile));
        boolean savedByBroker = !newBackupStamp.equals(backupStamp) || digest == MISSING;
        long saved = digest(offsetFile, true);
        if (saved == MISSING || !stamp.equals(stamp(offsetFile))) {
            return MISSING;
        }
        fileStamp = stamp;
        backupStamp = newBackupStamp;
        digest = saved;
        return savedByBroker ? saved : MISSING;
    }

    /** Uses the time only as a name for a start, in seconds because archives keep no more. */
    private long lockDigest() {
        return 1 + (lock.length() == 0 ? 0 : Math.abs(lock.lastModified() / 1_000));
    }

    private static Path backup(Path file) {
        return file.resolveSibling(file.getFileName() + ".bak");
    }

    private static String stamp(Path file) throws IOException {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS) + " " + attributes.size() + " "
                    + attributes.fileKey();
        } catch (NoSuchFileException e) {
            return "";
        }
    }

    /**
     * Returns the digest of a file, or {@link #MISSING} if it does not end like a JSON object.
     *
     * @param force whether to force the file to disk, without which it could differ from the record after a power cut
     */
    private static long digest(Path file, boolean force) throws IOException {
        CRC32 crc = new CRC32();
        int last = 0;
        try (FileChannel channel = FileChannel.open(file)) {
            byte[] bytes = new byte[BUFFER_BYTES];
            for (int n = 0; n >= 0; n = channel.read(ByteBuffer.wrap(bytes))) {
                crc.update(bytes, 0, n);
                int end = n;
                while (end > 0 && Character.isWhitespace(bytes[end - 1])) {
                    end--;
                }
                last = end > 0 ? bytes[end - 1] : last;
            }
            if (force && last == '}') {
                channel.force(true);
            }
        } catch (NoSuchFileException e) {
            return MISSING;
        }
        return last == '}' ? 1 + crc.getValue() : MISSING;
    }

    @Override
    public void writeRecord(String text) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(record.toFile(), "rw")) {
            file.write(String.format("%-" + (RECORD_BYTES - 1) + "s\n", text).getBytes(UTF_8));
            file.getFD().sync();
        }
    }
}
