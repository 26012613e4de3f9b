package io.tidemark.cli.file;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.RowKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Collects the positions of a file, each once. It keeps and sorts rows, which are far fewer than positions. Not
 * thread-safe.
 */
final class PositionsByRow {

    private static final Comparator<Position> BY_QUEUE =
            Comparator.comparingInt(position -> position.key().queueId());

    /** Each list is sorted by queue id. The rows keep the file's order, so that sorting a sorted file takes one pass. */
    private final Map<String, List<Position>> rows = new LinkedHashMap<>();

    private int size;

    /** Adds a position, or returns false if there already is one with its key. */
    boolean add(Position position) {
        List<Position> row = rows.computeIfAbsent(position.key().row(), unused -> new ArrayList<>(1));
        int place = row.size();
        if (place > 0 && BY_QUEUE.compare(row.get(place - 1), position) >= 0) {
            int found = Collections.binarySearch(row, position, BY_QUEUE);
            if (found >= 0) {
                return false;
            }
            place = -found - 1;
        }
        row.add(place, position);
        size++;
        return true;
    }

    /** Returns the positions ordered by broker, row and queue. */
    List<Position> sorted() {
        Map<String, List<String>> brokers = new TreeMap<>();
        for (String row : rows.keySet()) {
            brokers.computeIfAbsent(RowKey.broker(row), unused -> new ArrayList<>())
                    .add(row);
        }
        List<Position> sorted = new ArrayList<>(size);
        for (List<String> ofBroker : brokers.values()) {
            Collections.sort(ofBroker);
            ofBroker.forEach(row -> sorted.addAll(rows.getOrDefault(row, List.of())));
        }
        return sorted;
    }
}
