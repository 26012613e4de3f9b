package io.tidemark.server.metrics;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells of commits that took too long, with the time that the slowest spent in each stage. Any thread.
 *
 * <p>Who tells it of them carries commits, and must not wait for the disk of the log file: somebody else calls {@link #write} once a
 * second.
 */
final class SlowCommitLog {

    private static final Logger LOG = LoggerFactory.getLogger(SlowCommitLog.class);

    private final long slowNanos;

    /** What was slow since the last look; guarded by this. */
    private long commits;

    private long queuedNanos;
    private long loggedNanos;
    private long answerNanos;

    /** @param slowCommit from which time on a commit is slow; zero for never */
    SlowCommitLog(Duration slowCommit) {
        this.slowNanos = slowCommit.isZero() ? Long.MAX_VALUE : slowCommit.toNanos();
    }

    /** The commits of one batch are answered; the first of them came {@code queued} nanoseconds before it was proposed. */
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

    /** Answers were written that had been ready for so long. */
    void answered(long nanos) {
        if (nanos >= slowNanos) {
            slowAnswer(nanos);
        }
    }

    private synchronized void slowAnswer(long nanos) {
        answerNanos = Math.max(answerNanos, nanos);
    }

    /** Writes what was slow since it was called last, if anything was. */
    void write() {
        String commitLine;
        String answerLine;
        synchronized (this) {
            commitLine = commits == 0
                    ? ""
                    : "slow commits=%d: the slowest took %d ms, queue=%d ms log=%d ms"
                            .formatted(
                                    commits,
                                    millis(queuedNanos + loggedNanos),
                                    millis(queuedNanos),
                                    millis(loggedNanos));
            answerLine = answerNanos == 0
                    ? ""
                    : "slow responses: the longest wait to be written was answer=%d ms".formatted(millis(answerNanos));
            commits = 0;
            queuedNanos = 0;
            loggedNanos = 0;
            answerNanos = 0;
        }
        warn(commitLine);
        warn(answerLine);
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
