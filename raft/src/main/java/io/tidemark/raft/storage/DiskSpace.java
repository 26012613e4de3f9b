package io.tidemark.raft.storage;

import io.tidemark.raft.thread.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How large the log is, and whether its disk is about to be full. A thread of its own looks each second; the answers are
 * cached, so that every commit can ask.
 */
public final class DiskSpace implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);

    private final Probe probe;
    private final Path directory;
    private final long reserveBytes;
    private final ScheduledExecutorService thread;

    private volatile boolean low;
    private volatile long freeBytes;
    private volatile long logBytes;

    /** @param reserveBytes how much must be free on the disk of the log, or no more is proposed */
    public DiskSpace(Path directory, long reserveBytes) {
        this(directory, reserveBytes, DiskSpace::usableBytes);
    }

    DiskSpace(Path directory, long reserveBytes, Probe probe) {
        this.directory = directory;
        this.reserveBytes = reserveBytes;
        this.probe = probe;
        this.thread = Threads.scheduler("disk-space");
    }

    /** Looks once, and from then on each second. */
    public void start() {
        look();
        Future<?> unused = thread.scheduleWithFixedDelay(this::look, 1, 1, TimeUnit.SECONDS);
    }

    /** Whether less than the reserve was free when this was last looked at. */
    public boolean logDiskLow() {
        return low;
    }

    /** What was free on the log's disk when it was last looked at. */
    public long freeBytes() {
        return freeBytes;
    }

    /** What the log took on it. */
    public long logBytes() {
        return logBytes;
    }

    void look() {
        logBytes = usedBytes(directory);
        try {
            long free = probe.freeBytes(directory);
            boolean nowLow = free < reserveBytes;
            if (nowLow != low) {
                LOG.warn(
                        "the log's disk {}: free={} reserve={} directory={}",
                        nowLow ? "is nearly full, commits are refused" : "has room again",
                        free,
                        reserveBytes,
                        directory);
            }
            low = nowLow;
            freeBytes = free;
        } catch (IOException e) {
            LOG.warn("cannot tell how much is free directory={}", directory, e);
        }
    }

    /** What the files of a directory take; 0 when there is none. */
    static long usedBytes(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("cannot tell how large the log is directory={}", directory, e);
            return 0;
        }
    }

    static long usableBytes(Path directory) throws IOException {
        return Files.getFileStore(directory).getUsableSpace();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    /** Tells how many bytes are free on a directory's disk. */
    interface Probe {

        long freeBytes(Path directory) throws IOException;
    }
}
