package io.tidemark.raft.storage;

import io.tidemark.raft.start.Trouble;
import io.tidemark.raft.start.Troubles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises a warning while consumerOffset.json is replaced later than its interval allows, and withdraws it after the next
 * replacement that is on time. Thread-safe.
 */
public final class LateFileWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LateFileWatch.class);
    private static final String TROUBLE = "late file";

    /** Checks are counted instead of timed, so that a paused process is not mistaken for a slow disk. */
    static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    private final long checksMax;
    private final Troubles troubles;
    private final String warning;

    /** The number of checks since the file was last current. */
    private final AtomicLong checks = new AtomicLong();

    private @Nullable Future<?> schedule;

    /** Whether the current warning is in the log. Accessed only by the publishing thread. */
    private boolean logged;

    public LateFileWatch(Duration interval, Path file, Troubles troubles) {
        this.checksMax = interval.plus(TOLERANCE).dividedBy(CHECK_INTERVAL);
        this.troubles = troubles;
        this.warning = troubles.line(new Trouble.LateFile(file, interval, TOLERANCE));
    }

    public void start(ScheduledExecutorService timer) {
        long millis = CHECK_INTERVAL.toMillis();
        schedule = timer.scheduleWithFixedDelay(this::check, millis, millis, TimeUnit.MILLISECONDS);
    }

    /** Does not log, because the timer must not block on a stalled disk. */
    void check() {
        if (troubles.isReported(SnapshotScheduler.TROUBLE) || troubles.isReported(SnapshotPublisher.TROUBLE)) {
            // Those warnings name the real cause.
            checks.set(0);
            troubles.withdraw(TROUBLE);
        } else if (checks.incrementAndGet() > checksMax) {
            troubles.report(TROUBLE, warning);
        }
    }

    /** Records that the file has been replaced, or needs no replacement. */
    public void fileIsCurrent() {
        boolean late = checks.getAndSet(0) > checksMax;
        if (!late) {
            troubles.withdraw(TROUBLE);
        } else if (!logged) {
            LOG.warn("{}", warning);
        }
        logged = late;
    }

    @Override
    public void close() {
        if (schedule != null) {
            schedule.cancel(false);
        }
    }
}
