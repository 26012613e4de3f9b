package io.tidemark.raft.admin;

import io.tidemark.raft.start.Trouble;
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
 * Detects a stalled log write and triggers a leadership transfer. It never blocks and does not log before the transfer,
 * because the logger's files may be on the same disk.
 *
 * <p>Raft does not detect this case. Heartbeats and reads need no disk, and the followers are a majority. So a leader
 * with a stalled disk keeps committing until JRaft's write queue is full. It then accepts no commits, but no follower
 * starts an election.
 *
 * <p>The transfer comes after three election timeouts. The process does not exit: a thread that is blocked on a disk cannot be
 * killed, and a disk that recovers needs no restart.
 */
public final class LogStallWatch implements AutoCloseable {

    /** The subject of the warning. */
    public static final String TROUBLE = "log-stall";

    /**
     * The number of intervals after which a write counts as stalled. Intervals are counted instead of timed, so that a
     * process pause during a write is not mistaken for a bad disk.
     */
    private static final int INTERVALS_MAX = 3;

    private final LongSupplier writeInFlight;
    private final Consumer<BooleanSupplier> handOver;
    private final Troubles troubles;
    private final Path directory;

    private @Nullable Future<?> checks;
    private long lastSeen;
    private long intervals;

    /**
     * Creates the watch.
     *
     * @param writeInFlight returns the number of the write in progress, or 0 if there is none
     * @param handOver transfers leadership if this node has it. Called at every check during a stall; its argument
     *     reports whether the stall continues
     * @param directory the log's directory
     */
    public LogStallWatch(
            LongSupplier writeInFlight, Consumer<BooleanSupplier> handOver, Troubles troubles, Path directory) {
        this.writeInFlight = writeInFlight;
        this.handOver = handOver;
        this.troubles = troubles;
        this.directory = directory;
    }

    public void start(ScheduledExecutorService timer, Duration interval) {
        checks = timer.scheduleWithFixedDelay(this::check, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    void check() {
        long write = writeInFlight.getAsLong();
        intervals = write != 0 && write == lastSeen ? intervals + 1 : 0;
        lastSeen = write;
        if (intervals < INTERVALS_MAX) {
            troubles.withdraw(TROUBLE);
            return;
        }
        troubles.report(TROUBLE, troubles.line(new Trouble.LogStalled(directory)));
        handOver.accept(() -> writeInFlight.getAsLong() == write);
    }

    @Override
    public void close() {
        if (checks != null) {
            checks.cancel(false);
        }
    }
}
