package io.tidemark.raft.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot files that clients are copying in parts. An open file stays readable after a newer snapshot replaces it
 * on disk. A file is closed when all its copies finish, after a minute without a request, or when too many are open.
 * Used by one thread.
 */
public final class OpenSnapshots implements AutoCloseable {

    /** A copy with no request for this long counts as abandoned. */
    public static final int IDLE_SECONDS = 60;

    /** Large enough to copy at network speed, and small compared with a node's heap. */
    static final int PART_BYTES_MAX = 1 << 20;

    /** The maximum number of open files. Each can occupy as much disk space as the newest snapshot. */
    static final int OPEN_MAX = 4;

    /** Attempts to open the newest snapshot. JRaft can delete it in between, when a newer one appears. */
    private static final int TRIES = 5;

    private final DataDirectory directory;
    private final LongSupplier nanoTime;
    private final Map<Long, OpenFile> files = new HashMap<>();

    public OpenSnapshots(DataDirectory directory) {
        this(directory, System::nanoTime);
    }

    OpenSnapshots(DataDirectory directory, LongSupplier nanoTime) {
        this.directory = directory;
        this.nanoTime = nanoTime;
    }

    /** A piece of a snapshot's file. */
    public static final class Part {

        private final long revision;
        private final long fileBytes;
        private final byte[] content;

        private Part(long revision, long fileBytes, byte[] content) {
            this.revision = revision;
            this.fileBytes = fileBytes;
            this.content = content;
        }

        /** Returns the snapshot's last log index. */
        public long revision() {
            return revision;
        }

        /** Returns the length of the whole file. */
        public long fileBytes() {
            return fileBytes;
        }

        public byte[] content() {
            return content;
        }
    }

    /** Begins a copy of the newest snapshot, and returns its first part. */
    public Part begin() throws IOException {
        long revision = openNewest();
        Part first = read(revision, 0);
        if (first == null) {
            throw new IllegalStateException(
                    "the snapshot revision=" + revision + " is not open although it was just opened");
        }
        return first;
    }

    /**
     * Reads the part at a byte offset. Returns null if this snapshot is not being copied or the offset is past its end.
     */
    public @Nullable Part read(long revision, long from) throws IOException {

        OpenFile file = files.get(revision);
        if (file == null || from >= file.bytes) {
            return null;
        }
        file.lastReadNanos = nanoTime.getAsLong();
        ByteBuffer part = ByteBuffer.allocate((int) Math.min(PART_BYTES_MAX, file.bytes - from));
        while (part.hasRemaining()) {
            if (file.channel.read(part, from + part.position()) < 0) {
                throw new IOException("the snapshot revision=" + revision + " became shorter while it was copied");
            }
        }
        if (from + part.capacity() == file.bytes && --file.copies == 0) {
            close(revision, file);
        }
        return new Part(revision, file.bytes, part.array());
    }

    /** Returns the number of open files. */
    int count() {
        return files.size();
    }

    private long openNewest() throws IOException {
        for (int i = 1; ; i++) {
            NewestSnapshot newest = NewestSnapshot.find(directory)
                    .orElseThrow(() -> new IOException("there is no snapshot in " + directory.snapshots()));
            long revision = newest.index();
            try {
                OpenFile file = files.get(revision);
                if (file == null) {
                    file = new OpenFile(FileChannel.open(newest.offsets()));
                    evictIfFull();
                    files.put(revision, file);
                }
                file.copies++;
                return revision;
            } catch (NoSuchFileException e) {
                if (i == TRIES) {
                    throw e;
                }
            }
        }
    }

    /** Closes the least recently read file if the limit is reached. */
    private void evictIfFull() throws IOException {
        if (files.size() < OPEN_MAX) {
            return;
        }
        long now = nanoTime.getAsLong();
        Map.Entry<Long, OpenFile> idlest = Collections.max(
                files.entrySet(), Comparator.comparingLong(open -> now - open.getValue().lastReadNanos));
        close(idlest.getKey(), idlest.getValue());
    }

    /** Closes the files of abandoned copies. */
    public void closeIdle() throws IOException {
        List<Long> idle = new ArrayList<>();
        files.forEach((revision, file) -> {
            if (nanoTime.getAsLong() - file.lastReadNanos >= IDLE_SECONDS * 1_000_000_000L) {
                idle.add(revision);
            }
        });
        for (long revision : idle) {
            OpenFile file = files.get(revision);
            if (file != null) {
                close(revision, file);
            }
        }
    }

    private void close(long revision, OpenFile file) throws IOException {
        files.remove(revision);
        file.channel.close();
    }

    @Override
    public void close() throws IOException {
        for (OpenFile file : files.values()) {
            file.channel.close();
        }
        files.clear();
    }

    /** A snapshot file with at least one copy in progress. */
    private final class OpenFile {

        private final FileChannel channel;
        private final long bytes;
        private int copies;
        private long lastReadNanos = nanoTime.getAsLong();

        OpenFile(FileChannel channel) throws IOException {
            this.channel = channel;
            this.bytes = channel.size();
        }
    }
}
