package io.tidemark.bench.restart;

import io.tidemark.testkit.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** One quantity, measured for both builds in several rounds. Not thread-safe. */
final class PairedFigures {
    private record Pair(double ours, double baseline) {}

    private final List<Pair> pairs = new ArrayList<>();

    static Table table() {
        return new Table().left("case", "median").right("this tree", "old tree", "ratio", "range of ratios");
    }

    void add(double ours, double baseline) {
        pairs.add(new Pair(ours, baseline));
    }

    /** Adds a row to a {@link #table}. Ratios are taken within a round, because the machine's speed varies between rounds. */
    void addTo(Table table, RestartCase stored, String quantity) {
        double[] ratios = sorted(pair -> pair.ours() / pair.baseline());
        table.row(
                stored,
                quantity,
                median(sorted(Pair::ours)),
                median(sorted(Pair::baseline)),
                median(ratios),
                Table.number(ratios[0], 2) + " to " + Table.number(ratios[ratios.length - 1], 2));
    }

    private double[] sorted(ToDoubleFunction<Pair> value) {
        return pairs.stream().mapToDouble(value).sorted().toArray();
    }

    private static String median(double[] sorted) {
        return Table.number((sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2, 2);
    }
}
