package io.tidemark.broker.lag;

import io.tidemark.broker.sync.report.SkippedRanges;
import io.tidemark.broker.sync.table.RowNames;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Records in the history when the filters of a group's consumers begin to differ, and afterwards which offsets the group passed meanwhile. The
 * dropped messages leave no other trace. Used only by the thread {@code tidemark-report}.
 */
final class FilterEvents {
    /** Bounds the rows that a pass adds to Tidemark's log. The others follow with later passes. */
    private static final int ROWS_MAX = 20;

    /** The broker keeps the wrong filter until the remaining consumers' next heartbeat, and their commits follow their pulls. */
    private static final int CALM_PASSES = 3;

    private final BiConsumer<String, String> history;
    private final Map<String, Mixture> mixtures = new HashMap<>();

    private static final class Mixture {
        /** The group's offsets before the filters differed, by queue id; -1 until it begins to read a queue. */
        long[] from = {};

        boolean isRecorded;
        int calmPasses;

        void addStarts(long[] offsets) {
            long[] known = from;
            from = new long[Math.max(known.length, offsets.length)];
            Arrays.setAll(
                    from,
                    queueId -> TrackedRow.offset(known, queueId) >= 0
                            ? known[queueId]
                            : TrackedRow.offset(offsets, queueId));
        }
    }

    FilterEvents(BiConsumer<String, String> history) {
        this.history = history;
    }

    /**
     * @param mixed the filters of the rows that have several now
     * @param offsets returns a row's offsets in the previous pass, or else where its group began
     */
    void update(Map<String, Set<String>> mixed, Function<String, long[]> offsets) {
        mixed.keySet().forEach(row -> mixtures.computeIfAbsent(row, first -> new Mixture()));
        mixtures.forEach((row, mixture) -> {
            mixture.addStarts(offsets.apply(row));
            mixture.calmPasses = mixed.containsKey(row) ? 0 : mixture.calmPasses + 1;
        });
        mixtures.entrySet().stream()
                .filter(row -> !row.getValue().isRecorded && mixed.containsKey(row.getKey()))
                .limit(ROWS_MAX)
                .forEach(row -> {
                    row.getValue().isRecorded = true;
                    record(
                            row.getKey(),
                            String.format(
                                    "drop messages, because their filters differ: '%.400s'",
                                    String.join("' and '", mixed.get(row.getKey()))));
                });
        mixtures.entrySet().stream()
                .filter(row -> row.getValue().calmPasses >= CALM_PASSES)
                .limit(ROWS_MAX)
                .collect(Collectors.toList())
                .forEach(row -> end(row.getKey(), row.getValue().from, offsets.apply(row.getKey())));
    }

    private void end(String row, long[] from, long[] to) {
        mixtures.remove(row);
        record(row, "no longer have different filters");
        SkippedRanges ranges = new SkippedRanges(" cause=filters");
        long messages = 0;
        for (int queueId = 0; queueId < to.length; queueId++) {
            long first = TrackedRow.offset(from, queueId);
            if (first >= 0 && to[queueId] > first) {
                ranges.add(RowNames.group(row), RowNames.topic(row), queueId, first, to[queueId] - 1);
                messages += to[queueId] - first;
            }
        }
        ranges.takeNotes().forEach(note -> history.accept(SkippedRanges.KIND, note));
        if (messages > 0) {
            history.accept(
                    "dropped",
                    "consumers with different filters may have dropped messages (messages=" + messages + ")");
        }
    }

    private void record(String row, String what) {
        history.accept(
                "mixed-filters",
                "the consumers of " + RowNames.topic(row) + " " + what + " (group=" + RowNames.group(row) + ")");
    }
}
