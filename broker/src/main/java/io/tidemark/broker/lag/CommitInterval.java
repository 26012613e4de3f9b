package io.tidemark.broker.lag;

import java.util.Arrays;

/**
 * The interval at which a pull consumer commits one queue. Such a consumer fetches ahead even when its application has stopped,
 * so only a missed commit tells a stuck one from a stream job between two checkpoints. Times are milliseconds on a monotonic
 * clock. Used only by the thread {@code tidemark-report}.
 */
final class CommitInterval {
    /** Automatic commits pass two timers of 5 s in the client, and are seen with the next report. */
    private static final long PROMPT_MILLIS = 15_000;

    private static final long UNKNOWN_INTERVAL_MILLIS = 300_000;
    private static final long DUE_MILLIS_MAX = 1_800_000;

    /** The latest intervals between commits. One alone can be short by chance, as after a savepoint. */
    private final long[] intervals = {UNKNOWN_INTERVAL_MILLIS, UNKNOWN_INTERVAL_MILLIS, UNKNOWN_INTERVAL_MILLIS};

    private int oldest;
    private long movedAt;

    CommitInterval(long now) {
        movedAt = now;
    }

    /** Records that the offset has moved forward. After a prompt commit, the interval shows only how rare messages are. */
    void moved(long waitedMillis, long now) {
        intervals[oldest] = waitedMillis <= PROMPT_MILLIS ? 0 : now - movedAt;
        oldest = (oldest + 1) % intervals.length;
        movedAt = now;
    }

    /** Whether a commit is overdue when a message has waited for so long. */
    boolean isOverdue(long waitedMillis) {
        long longest = Arrays.stream(intervals).max().orElse(0);
        return waitedMillis > Math.min(2 * longest, DUE_MILLIS_MAX);
    }
}
