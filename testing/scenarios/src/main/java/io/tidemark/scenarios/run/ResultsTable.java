package io.tidemark.scenarios.run;

import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.testkit.table.Table;
import java.util.List;

/** Formats comparisons as a text table. */
public final class ResultsTable {

    private ResultsTable() {}

    /** Returns the table, with a line break after each line. */
    public static String format(List<Comparison> comparisons) {
        Table table = new Table()
                .left("scenario")
                .right("stock: consumed", "skipped", "duplicates")
                .right("plug-in: consumed", "skipped", "duplicates")
                .right("ratio", "target")
                .left("met");
        for (Comparison comparison : comparisons) {
            Tally stock = comparison.stock();
            Tally plugin = comparison.plugin();
            table.row(
                    comparison.label(),
                    stock.consumed(),
                    stock.skipped(),
                    stock.duplicates(),
                    plugin.consumed(),
                    plugin.skipped(),
                    plugin.duplicates(),
                    ratio(plugin.duplicates(), stock.duplicates()),
                    ratio(1, comparison.factor().orElse(0)),
                    plugin.skipped() == 0 && comparison.meetsRatio() ? "yes" : "NO");
        }
        return String.join("\n", table.text()) + "\n";
    }

    private static String ratio(int dividend, int divisor) {
        return divisor == 0 ? "-" : Table.number((double) dividend / divisor, 3);
    }
}
