package io.tidemark.broker.sync.table;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The rows in which an observer has left Tidemark's later offsets alone. Comparing the table shows when such a position moves, but
 * not a reset to the offset that the observer already has, or the delete of a row that it lacks. Thread-safe.
 */
public final class RetainedRows {
    private final Set<String> retained = new HashSet<>();
    private final List<String> superseded = new ArrayList<>();

    public synchronized void add(String row) {
        retained.add(row);
    }

    /** Reports that a request has reset or deleted the selected rows, and returns those that were retained. */
    public synchronized List<String> supersede(Predicate<String> selected) {
        List<String> rows = retained.stream().filter(selected).collect(Collectors.toList());
        rows.forEach(retained::remove);
        superseded.addAll(rows);
        return rows;
    }

    /** Returns the rows that the broker's own must now replace in Tidemark. */
    public synchronized List<String> takeSuperseded() {
        List<String> rows = new ArrayList<>(superseded);
        superseded.clear();
        return rows;
    }
}
