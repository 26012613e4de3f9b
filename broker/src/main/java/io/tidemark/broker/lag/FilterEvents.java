package io.tidemark.broker.lag;

import io.tidemark.broker.sync.table.RowNames;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Records in the history when the filters of a group's consumers begin and cease to differ. The messages that are dropped meanwhile leave no
 * other trace. Used only by the thread {@code tidemark-report}.
 */
final class FilterEvents {
    /** Bounds the entries that a pass adds to Tidemark's log. The others follow with later passes. */
    private static final int EVENTS_MAX = 20;

    private final BiConsumer<String, String> history;
    private final Set<String> recorded = new HashSet<>();

    FilterEvents(BiConsumer<String, String> history) {
        this.history = history;
    }

    /** @param mixed the filters of the rows that have several now */
    void update(Map<String, Set<String>> mixed) {
        recorded.stream()
                .filter(row -> !mixed.containsKey(row))
                .limit(EVENTS_MAX)
                .collect(Collectors.toList())
                .forEach(row -> {
                    recorded.remove(row);
                    record(
                            row,
                            "no longer have different filters. To read what they dropped, reset the group to a minute before that began");
                });
        mixed.keySet().stream()
                .filter(row -> !recorded.contains(row))
                .limit(EVENTS_MAX)
                .forEach(row -> {
                    recorded.add(row);
                    record(
                            row,
                            String.format(
                                    "drop messages, because their filters differ: '%.400s'",
                                    String.join("' and '", mixed.get(row))));
                });
    }

    private void record(String row, String what) {
        history.accept(
                "mixed-filters",
                "the consumers of " + RowNames.topic(row) + " " + what + " (group=" + RowNames.group(row) + ")");
    }
}
