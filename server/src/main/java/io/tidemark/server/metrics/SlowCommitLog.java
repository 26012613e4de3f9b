package io.tidemark.server.metrics;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs slow commits, with the time that the slowest one spent in each stage. Thread-safe.
 *
 * <p>Threads on the commit path must not block on the log disk, so they only record latencies. Another thread calls
 * {@link #write} once per second.
 */
final class SlowCommitLog {

    private static final Logger LOG = LoggerFactory.getLogger(SlowCommitLog.class);

    private final long slowNanos;

    /** Number of slow commits since the last write. This and the times below are guarded by this. */
    private long commits;

    private long queuedNanos;
    private long loggedNanos;
    private long responseNanos;

    /** @param slowCommit the latency from which a commit is slow; zero disables the log */
    SlowCommitLog(Duration slowCommit) {
        this.slowNanos = slowCommit.isZero() ? Long.MAX_VALUE : slowCommit.toNanos();
    }

    /** Records a completed batch, whose oldest commit waited {@code queued} nanoseconds to be proposed. */
    void committed(int requests, long queued, long logged) {
        if (queued + logged >= slowNanos) {
            slow(requests, queued, logged);
        }
    }

    private synchronized void slow(int requests, long queued, long logged) {
        commits += requests;
        if (queued + logged > queuedNanos + loggedNanos) {
            queuedNanos = queued;
            loggedNanos = logged;
        }
    }

    /** Records how long responses waited to be written after they were ready. */
    void completed(long nanos) {
        if (nanos >= slowNanos) {
            slowResponse(nanos);
        }
    }

    private synchronized void slowResponse(long nanos) {
        responseNanos = Math.max(responseNanos, nanos);
    }

    /** Logs the slow commits and responses since the last call, if there were any. */
    void write() {
        String commitLine;
        String responseLine;
        synchronized (this) {
            commitLine = commits == 0
                    ? ""
                    : "slow commits=%d: the slowest took %d ms, queue=%d ms log=%d ms"
                            .formatted(
                                    commits,
                                    millis(queuedNanos + loggedNanos),
                                    millis(queuedNanos),
                                    millis(loggedNanos));
            responseLine = responseNanos == 0
                    ? ""
                    : "slow responses: the longest wait to be written was answer=%d ms"
                            .formatted(millis(responseNanos));
            commits = 0;
            queuedNanos = 0;
            loggedNanos = 0;
            responseNanos = 0;
        }
        warn(commitLine);
        warn(responseLine);
    }

    private static void warn(String line) {
        if (!line.isEmpty()) {
            LOG.warn("{}", line);
        }
    }

    private static long millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }
}
