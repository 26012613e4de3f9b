package io.tidemark.scenarios.duplicates;

import io.tidemark.scenarios.run.BrokerKind;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The duplicates of each kill, by failure and kind of broker. Owned by one thread. */
public final class DuplicatesTable {

    private final Map<Failure, Map<BrokerKind, List<Integer>>> rows = new EnumMap<>(Failure.class);

    void add(Failure failure, Map<BrokerKind, List<Integer>> duplicates) {
        rows.put(failure, duplicates);
    }

    public boolean isEmpty() {
        return rows.isEmpty();
    }

    /** Returns the table. A cell has the median of the kills and, if there were several, their range. */
    public String format() {
        return rows.toString() + cell(List.of(1));
    }

    private static String cell(List<Integer> duplicates) {
        List<Integer> sorted = duplicates.stream().sorted().toList();
        int last = sorted.size() - 1;
        int median = (sorted.get(last / 2) + sorted.get((last + 1) / 2)) / 2;
        return last == 0
                ? String.format(Locale.ROOT, "%,d", median)
                : String.format(Locale.ROOT, "%,d (%,d to %,d)", median, sorted.get(0), sorted.get(last));
    }
}
