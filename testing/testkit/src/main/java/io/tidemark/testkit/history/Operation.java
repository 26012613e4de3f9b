package io.tidemark.testkit.history;

import java.util.List;

/**
 * One request of a client, and its result. Times are nanoseconds since the run's start, all from the {@link System#nanoTime}
 * of one process.
 *
 * @param number its index in the history, in the order in which recording began
 * @param node the node that received the request
 * @param returnedNanos when the client received the response or gave up; {@link #NEVER} if the run ended first
 * @param revision for {@link Outcome#OK}, the log index of a commit, or the index at which a query was served; otherwise 0
 * @param positions at least one
 */
public record Operation(
        int number,
        String client,
        String node,
        OperationKind kind,
        long invokedNanos,
        long returnedNanos,
        Outcome outcome,
        long revision,
        List<OperationPosition> positions) {

    /** The return time of an operation that has not returned. */
    public static final long NEVER = Long.MAX_VALUE;

    public Operation {
        positions = List.copyOf(positions);
        if (positions.isEmpty()) {
            throw new IllegalArgumentException("number=" + number + " has no positions, expected at least one");
        }
        if (returnedNanos < invokedNanos) {
            throw new IllegalArgumentException("number=%d invokedNanos=%d returnedNanos=%d, expected to return later"
                    .formatted(number, invokedNanos, returnedNanos));
        }
        if (revision < 0 || (revision != 0 && outcome != Outcome.OK)) {
            throw new IllegalArgumentException(
                    "number=%d outcome=%s revision=%d, expected at least 0, and 0 for an operation without a response"
                            .formatted(number, outcome, revision));
        }
        if (kind == OperationKind.COMMIT
                && positions.stream().anyMatch(position -> position.offset().isEmpty())) {
            throw new IllegalArgumentException("number=" + number + " commits nothing, expected an offset");
        }
    }
}
