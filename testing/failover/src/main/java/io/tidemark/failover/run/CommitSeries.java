package io.tidemark.failover.run;

import io.tidemark.testkit.history.History;
import io.tidemark.testkit.history.Operation;
import io.tidemark.testkit.history.OperationKind;
import io.tidemark.testkit.history.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The times at which a round's commits were acknowledged to any client. */
public final class CommitSeries {

    /** Nanoseconds since the round began, ascending. */
    private final long[] acknowledged;

    private CommitSeries(long[] acknowledged) {
        this.acknowledged = acknowledged;
    }

    /** The series of these moments, ascending. */
    public static CommitSeries of(long... acknowledged) {
        return new CommitSeries(acknowledged);
    }

    static CommitSeries of(History history) {
        long[] times = new long[history.size()];
        int count = 0;
        for (int i = 0; i < history.size(); i++) {
            Operation operation = history.operation(i);
            if (operation.kind() == OperationKind.COMMIT && operation.outcome() == Outcome.OK) {
                times[count++] = operation.returnedNanos();
            }
        }
        long[] sorted = Arrays.copyOf(times, count);
        Arrays.sort(sorted);
        return new CommitSeries(sorted);
    }

    /**
     * Returns the longest time between two consecutive acknowledgements, among the gaps that end after {@code fromNanos}.
     * Time after {@code toNanos} does not count, because the load then waits for its slowest client. A gap that no commit
     * ends lasts until then.
     */
    public Duration longestGap(long fromNanos, long toNanos) {
        long longest = 0;
        for (int i = 0; i < acknowledged.length; i++) {
            long next = i + 1 < acknowledged.length ? acknowledged[i + 1] : toNanos;
            if (next > fromNanos) {
                longest = Math.max(longest, Math.min(next, toNanos) - acknowledged[i]);
            }
        }
        return Duration.ofNanos(longest);
    }

    /** How many commits were acknowledged in each slice of time, from the round's begin on. */
    public List<Integer> counts(Duration slice) {
        List<Integer> counts = new ArrayList<>();
        for (long time : acknowledged) {
            int index = (int) (time / slice.toNanos());
            while (counts.size() <= index) {
                counts.add(0);
            }
            counts.set(index, counts.get(index) + 1);
        }
        return counts;
    }
}
