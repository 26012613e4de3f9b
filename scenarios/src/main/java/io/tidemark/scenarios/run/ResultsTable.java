package io.tidemark.scenarios.run;

import io.tidemark.scenarios.traffic.Tally;
import java.util.List;
import java.util.Locale;

/** Formats comparisons as a text table. */
public final class ResultsTable {

    private static final String LINE = "%-44s %9s %8s %10s  %9s %8s %10s  %6s  %6s  %s%n";

    private ResultsTable() {}

    /** Returns the table, with a line break after each line. */
    public static String format(List<Comparison> comparisons) {
        StringBuilder table = new StringBuilder();
        table.append(
                "%-44s %29s  %29s%n".formatted("", "----------- stock ----------", "---------- plug-in ---------"));
        table.append(LINE.formatted(
                "scenario",
                "consumed",
                "skipped",
                "duplicates",
                "consumed",
                "skipped",
                "duplicates",
                "ratio",
                "target",
                "met"));
        comparisons.forEach(comparison -> table.append(line(comparison)));
        return table.toString();
    }

    private static String line(Comparison comparison) {
        Tally stock = comparison.stock();
        Tally plugin = comparison.plugin();
        return LINE.formatted(
                comparison.label(),
                stock.consumed(),
                stock.skipped(),
                stock.duplicates(),
                plugin.consumed(),
                plugin.skipped(),
                plugin.duplicates(),
                stock.duplicates() == 0 ? "-" : decimal((double) plugin.duplicates() / stock.duplicates()),
                comparison.factor().isEmpty()
                        ? "-"
                        : decimal(1.0 / comparison.factor().getAsInt()),
                plugin.skipped() == 0 && comparison.meetsRatio() ? "yes" : "NO");
    }

    private static String decimal(double value) {
        return String.format(Locale.ROOT, "%.3f", value);
    }
}
