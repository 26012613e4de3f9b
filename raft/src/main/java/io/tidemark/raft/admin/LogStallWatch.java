package io.tidemark.raft.admin;

import io.tidemark.raft.start.Troubles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Notices that a write to the log does not return, and has another node lead then. It never blocks, and logs
 * nothing before that: the loggers' files may lie on the same disk.
 *
 * <p>Raft does not notice. Heartbeats and reads need no disk, and the followers are a majority, so a leader whose disk hangs
 * commits on until JRaft's queue of writes is full; from then on it takes no commit, and nobody stands for election.
 */
public final class LogStallWatch implements AutoCloseable {

    private static final String TROUBLE = "log-stall";

    /**
     * For how many intervals a write may be under way. They are counted, and no clock is read: a process that stood still in
     * the middle of a write has no bad disk.
     */
    private static final int INTERVALS_MAX = 3;

    private final LongSupplier writeUnderWay;
    private final Consumer<BooleanSupplier> handOver;
    private final Troubles troubles;
    private final Path directory;

    private @Nullable Future<?> checks;
    private long lastSeen;
    private long intervals;

    /**
     * @param writeUnderWay the number of the write that has not returned; 0 when there is none
     * @param handOver has another node lead if this one does; called at each look while the stall lasts, with a way to ask
     *     whether it still does
     * @param directory of the log
     */
    public LogStallWatch(
            LongSupplier writeUnderWay, Consumer<BooleanSupplier> handOver, Troubles troubles, Path directory) {
        this.writeUnderWay = writeUnderWay;
        this.handOver = handOver;
        this.troubles = troubles;
        this.directory = directory;
    }

    public void start(ScheduledExecutorService timer, Duration interval) {
        checks = timer.scheduleWithFixedDelay(this::look, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    void look() {
        long write = writeUnderWay.getAsLong();
        intervals = write != 0 && write == lastSeen ? intervals + 1 : 0;
        lastSeen = write;
        if (intervals < INTERVALS_MAX) {
            troubles.withdraw(TROUBLE);
            return;
        }
        troubles.report(TROUBLE, "a write to the log does not return: see to the disk of directory=" + directory);
        handOver.accept(() -> writeUnderWay.getAsLong() == write);
    }

    @Override
    public void close() {
        if (checks != null) {
            checks.cancel(false);
        }
    }
}
