package io.tidemark.testkit.history;

import io.tidemark.core.offset.Position;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Replays a whole history to a {@link MonotoneChecker}, so that a saved history can be checked again. O(n log n), for the
 * sort by time.
 */
public final class MonotoneReplay implements HistoryChecker {

    private final long completedMin;

    /** @param completedMin the number of commits, and of queries, that must have succeeded for a history to be valid */
    public MonotoneReplay(long completedMin) {
        this.completedMin = completedMin;
    }

    @Override
    public Verdict check(History history) {
        if (history.dropped() > 0) {
            return new Findings(MonotoneChecker.class, history)
                    .unknown(history.dropped() + " operations were not recorded");
        }
        MonotoneChecker checker = new MonotoneChecker();
        Map<Integer, MonotoneChecker.ReadMark> reads = new HashMap<>();
        for (int event : events(history)) {
            int number = event >> 1;
            Operation operation = history.operation(number);
            if (history.isCommit(number)) {
                List<Position> committed = operation.positions().stream()
                        .map(position ->
                                new Position(position.key(), position.offset().orElseThrow()))
                        .toList();
                if (isEnd(event)) {
                    checker.commitEnded(number, committed, operation.outcome());
                } else {
                    checker.commitBegins(operation.client(), committed);
                }
            } else if (isEnd(event)) {
                checker.completed(number, Objects.requireNonNull(reads.remove(number)), offsets(operation));
            } else {
                reads.put(
                        number,
                        checker.queryBegins(
                                operation.kind(),
                                operation.positions().stream()
                                        .map(OperationPosition::key)
                                        .toList()));
            }
        }
        return checker.verdict(history, completedMin);
    }

    private static List<Optional<Long>> offsets(Operation operation) {
        return operation.positions().stream()
                .map(position -> position.offset().isPresent()
                        ? Optional.of(position.offset().getAsLong())
                        : Optional.<Long>empty())
                .toList();
    }

    /**
     * Returns the starts and ends of commits and successful reads in time order. An event is twice the operation's number,
     * plus 1 for an end.
     */
    private static int[] events(History history) {
        int[] events = new int[2 * history.size()];
        int size = 0;
        for (int operation = 0; operation < history.size(); operation++) {
            if (history.isCommit(operation) || history.isOk(operation)) {
                events[size++] = 2 * operation;
                events[size++] = 2 * operation + 1;
            }
        }
        int[] sorted = Arrays.copyOf(events, size);
        IndexSort.sort(sorted, (a, b) -> {
            int byTime = Long.compare(time(history, a), time(history, b));
            return byTime != 0 ? byTime : Integer.compare(phase(history, a), phase(history, b));
        });
        return sorted;
    }

    private static boolean isEnd(int event) {
        return (event & 1) == 1;
    }

    private static long time(History history, int event) {
        int operation = event >> 1;
        return isEnd(event) ? history.returned(operation) : history.invoked(operation);
    }

    /**
     * The order of events at the same nanosecond, which count as concurrent: reads begin before commits end, and end after
     * commits have begun; and a writer ends one commit before it begins the next.
     */
    private static int phase(History history, int event) {
        int operation = event >> 1;
        if (!history.isCommit(operation)) {
            return isEnd(event) ? 3 : 0;
        }
        boolean momentary = history.invoked(operation) == history.returned(operation);
        return isEnd(event) && !momentary ? 1 : 2;
    }
}
