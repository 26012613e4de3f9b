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
 * Monitors the log's size and the free space on its disk. A dedicated thread polls and caches the values,
 * so that every commit can check them.
 */
public final class DiskSpace implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);

    /** Short, because a leader rejects writes from the check that finds its disk full until it has handed over. */
    private static final long POLL_MILLIS = 250;

    /** The free space at which the alert TidemarkLogDiskFull fires. */
    private static final long WARNING_BYTES = 1L << 30;

    private final Probe probe;
    private final Path directory;
    private final long reserveBytes;
    private final ScheduledExecutorService thread;

    private volatile boolean low;
    private volatile boolean filling;
    private volatile long freeBytes;
    private volatile long logBytes;

    /** Creates the monitor. Nothing is proposed while the log's disk has less than {@code reserveBytes} free. */
    public DiskSpace(Path directory, long reserveBytes) {
        this(directory, reserveBytes, DiskSpace::usableBytes);
    }

    DiskSpace(Path directory, long reserveBytes, Probe probe) {
        this.directory = directory;
        this.reserveBytes = reserveBytes;
        this.probe = probe;
        this.thread = Threads.scheduler("disk-space");
    }

    /** Checks the disk now, and then periodically. */
    public void start() {
        check();
        measureLog();
        Future<?> unused = thread.scheduleWithFixedDelay(this::check, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
        unused = thread.scheduleWithFixedDelay(this::measureLog, 1, 1, TimeUnit.SECONDS);
    }

    /** Whether so little was free at the last check that the operator should be warned. */
    public boolean logDiskFilling() {
        return filling;
    }

    /** Whether less than the reserve was free at the last check. */
    public boolean logDiskLow() {
        return low;
    }

    /** Returns the free space on the log's disk at the last check. */
    public long freeBytes() {
        return freeBytes;
    }

    /** Returns the log's size at the last check. */
    public long logBytes() {
        return logBytes;
    }

    private void measureLog() {
        logBytes = usedBytes(directory);
    }

    void check() {
        try {
            long free = probe.freeBytes(directory);
            boolean nowLow = free < reserveBytes;
            if (nowLow != low) {
                LOG.warn(
                        "the log's disk {}: free={} reserve={} directory={}",
                        nowLow
                                ? "is nearly full, so this node rejects writes while it leads"
                                : "has enough free space again",
                        free,
                        reserveBytes,
                        directory);
            }
            freeBytes = free;
            // A small disk must not warn while it is mostly empty. With a large reserve, the warning must still come
            // first.
            filling = free / 2 < reserveBytes
                    || (free < WARNING_BYTES && free < directory.toFile().getTotalSpace() / 4);
            low = nowLow;
        } catch (IOException e) {
            LOG.warn("cannot determine the free space of directory={}", directory, e);
        }
    }

    /** Returns the total size of a directory's files; 0 if it cannot be listed. */
    static long usedBytes(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("cannot determine the size of the log directory={}", directory, e);
            return 0;
        }
    }

    /** Does not use {@link Files#getFileStore}, which reads the table of mounts each time. */
    static long usableBytes(Path directory) throws IOException {
        return directory.toRealPath().toFile().getUsableSpace();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    /** Returns the free bytes on a directory's disk. */
    interface Probe {

        long freeBytes(Path directory) throws IOException;
    }
}
