package io.tidemark.broker.host.offsets;

import io.tidemark.broker.sync.port.SavedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32;

/** A JSON file that RocketMQ's {@code ConfigManager} saves. Must be created before the broker starts. */
final class ConfigFile implements SavedFile {
    private static final int BUFFER_BYTES = 64 * 1024;

    private final Path path;
    private final BooleanSupplier mayForce;
    private final long loadedDigest;
    private final long backupDigest;
    private String fileStamp;
    private String backupStamp;
    private long digest;

    /**
     * Tells whether a JSON object is complete. A name can have braces, and an operator's comment can have a lone quote, so the braces are
     * counted both with and without those in strings.
     */
    private static final class Braces {
        private long open;
        private long openOutsideStrings;
        private boolean hasClosed;
        private boolean inString;
        private boolean escaped;

        void add(byte[] bytes, int length) {
            for (int i = 0; i < length; i++) {
                byte next = bytes[i];
                if (next == '{' || next == '}' || next == '"' || next == '\\' || escaped) {
                    add(next);
                }
            }
        }

        private void add(byte next) {
            int change = next == '{' ? 1 : next == '}' ? -1 : 0;
            open += change;
            openOutsideStrings += inString ? 0 : change;
            hasClosed |= change < 0;
            inString ^= next == '"' && !escaped;
            escaped = next == '\\' && !escaped;
        }

        boolean areClosed() {
            return hasClosed && Math.min(open, openOutsideStrings) <= 0;
        }
    }

    /** @param mayForce whether to force a save to disk; called once it has been read */
    ConfigFile(Path path, BooleanSupplier mayForce) throws IOException {
        this.path = path;
        this.mayForce = mayForce;
        this.fileStamp = stamp(path);
        this.backupStamp = stamp(backup(path));
        this.loadedDigest = digest(path, false);
        this.backupDigest = digest(backup(path), false);
        this.digest = loadedDigest;
    }

    @Override
    public long loadedDigest() {
        return loadedDigest;
    }

    @Override
    public long backupDigest() {
        return backupDigest;
    }

    /** Prefers the inode's change time, which a copy that preserves the file's times cannot restore. */
    @Override
    public long changeTime() {
        boolean isUnix = path.getFileSystem().supportedFileAttributeViews().contains("unix");
        try {
            return Math.max(
                    0, ((FileTime) Files.getAttribute(path, isUnix ? "unix:ctime" : "lastModifiedTime")).toMillis());
        } catch (IOException missing) {
            return 0;
        }
    }

    /** Returns the text that RocketMQ would load now: that of the file, or else that of its backup. */
    String text() throws IOException {
        for (Path file : Arrays.asList(path, backup(path))) {
            if (digest(file, false) != MISSING) {
                return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
            }
        }
        return "";
    }

    @Override
    public long pollSaved() throws IOException {
        String stamp = stamp(path);
        if (stamp.equals(fileStamp)) {
            return MISSING;
        }
        // The broker first replaces the backup. A change of the file alone is an operator's.
        String newBackupStamp = stamp(backup(path));
        boolean savedByBroker = !newBackupStamp.equals(backupStamp) || digest == MISSING;
        long saved = digest(path, true);
        if (saved == MISSING || !stamp.equals(stamp(path))) {
            return MISSING;
        }
        fileStamp = stamp;
        backupStamp = newBackupStamp;
        digest = saved;
        return savedByBroker ? saved : MISSING;
    }

    static Path backup(Path file) {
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
     * Returns the digest of a file, or {@link #MISSING} if it is empty or ends within its JSON object.
     *
     * @param force whether to force the file to disk, without which it could differ from the record after a power cut
     */
    private long digest(Path file, boolean force) throws IOException {
        CRC32 crc = new CRC32();
        Braces braces = new Braces();
        try (FileChannel channel = FileChannel.open(file)) {
            byte[] bytes = new byte[BUFFER_BYTES];
            for (int n = 0; n >= 0; n = channel.read(ByteBuffer.wrap(bytes))) {
                crc.update(bytes, 0, n);
                braces.add(bytes, n);
            }
            if (!braces.areClosed()) {
                return MISSING;
            }
            if (force && mayForce.getAsBoolean()) {
                channel.force(true);
            }
        } catch (NoSuchFileException e) {
            return MISSING;
        }
        return 1 + crc.getValue();
    }
}
