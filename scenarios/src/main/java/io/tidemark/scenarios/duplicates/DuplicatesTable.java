package io.tidemark.scenarios.duplicates;

import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.testkit.table.Table;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The duplicates of each kill, by failure and kind of broker. Owned by one thread. */
public final class DuplicatesTable {

    private final Map<Failure, Map<BrokerKind, List<Integer>>> rows = new EnumMap<>(Failure.class);

    /** Adds a row. All rows must have the same kinds of broker. */
    void add(Failure failure, Map<BrokerKind, List<Integer>> duplicates) {
        rows.put(failure, new EnumMap<>(duplicates));
    }

    public boolean isEmpty() {
        return rows.isEmpty();
    }

    /** Returns the table's lines. A cell has the median of the kills and, if there were several, their range. */
    public List<String> lines() {
        Table table = new Table().left("messages consumed twice");
        rows.values().stream()
                .flatMap(kinds -> kinds.keySet().stream())
                .distinct()
                .map(BrokerKind::title)
                .forEach(table::right);
        rows.forEach((failure, kinds) -> {
            List<String> cells = new ArrayList<>(List.of(failure.title()));
            kinds.values().forEach(duplicates -> cells.add(cell(duplicates)));
            table.row(cells);
        });
        return table.text();
    }

    private static String cell(List<Integer> duplicates) {
        List<Integer> sorted = duplicates.stream().sorted().toList();
        int last = sorted.size() - 1;
        String median = Table.number((sorted.get(last / 2) + sorted.get((last + 1) / 2)) / 2.0, 0);
        return last == 0
                ? median
                : "%s (%s to %s)".formatted(median, Table.number(sorted.get(0), 0), Table.number(sorted.get(last), 0));
    }
}
