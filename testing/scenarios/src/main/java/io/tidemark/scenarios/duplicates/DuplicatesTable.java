package io.tidemark.scenarios.duplicates;

import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.testkit.table.Table;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The result of each kill, by failure and kind of broker. Owned by one thread. */
public final class DuplicatesTable {

    private final Map<Failure, Map<BrokerKind, List<Kill>>> rows = new EnumMap<>(Failure.class);

    /** @param rate the messages per second that the consumer got just before it */
    record Kill(long repeated, long skipped, long rate) {}

    /** Adds a row. All rows must have the same kinds of broker. */
    void add(Failure failure, Map<BrokerKind, List<Kill>> kills) {
        rows.put(failure, new EnumMap<>(kills));
    }

    public boolean isEmpty() {
        return rows.isEmpty();
    }

    /** Returns the table's lines. A cell has the median of the kills and, if they differ, their range. */
    public List<String> lines() {
        Table table = new Table().left("messages consumed twice");
        rows.values().stream()
                .flatMap(kinds -> kinds.keySet().stream())
                .distinct()
                .map(BrokerKind::title)
                .forEach(table::right);
        List<String> warnings = new ArrayList<>();
        rows.forEach((failure, kinds) -> {
            table.row(row(failure.title(), kinds, Kill::repeated));
            table.row(row("  skipped", kinds, Kill::skipped));
            table.row(row("  at messages/s", kinds, Kill::rate));
            DoubleSummaryStatistics rates = kinds.values().stream()
                    .mapToDouble(kills -> median(sorted(kills, Kill::rate)))
                    .summaryStatistics();
            if (rates.getMin() < 0.8 * rates.getMax()) {
                warnings.add("NOT COMPARABLE: the rates of '" + failure.title()
                        + "' differ by more than a fifth. Run it again on an idle machine.");
            }
        });
        return Stream.concat(table.text().stream(), warnings.stream()).toList();
    }

    private static List<String> row(String title, Map<BrokerKind, List<Kill>> kinds, ToLongFunction<Kill> figure) {
        return Stream.concat(Stream.of(title), kinds.values().stream().map(kills -> cell(sorted(kills, figure))))
                .toList();
    }

    private static long[] sorted(List<Kill> kills, ToLongFunction<Kill> figure) {
        return kills.stream().mapToLong(figure).sorted().toArray();
    }

    private static double median(long[] sorted) {
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2.0;
    }

    private static String cell(long[] sorted) {
        String median = Table.number(median(sorted), 0);
        long highest = sorted[sorted.length - 1];
        return sorted[0] == highest
                ? median
                : "%s (%s to %s)"
                        .formatted(median, Table.number((double) sorted[0], 0), Table.number((double) highest, 0));
    }
}
