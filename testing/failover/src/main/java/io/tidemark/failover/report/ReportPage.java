package io.tidemark.failover.report;

import io.tidemark.failover.run.FaultResult;
import io.tidemark.testkit.table.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Renders results as a Markdown page, with a row for each fault and a chart for each fault that was run. */
public final class ReportPage {

    private static final String PAGE = "report.md";

    private final RunResults results;

    public ReportPage(RunResults results) {
        this.results = results;
    }

    /** Writes the page and its charts into this directory; returns the page. */
    public Path write(Path directory) throws IOException {
        for (FaultResult fault : results.faults()) {
            if (!fault.rounds().isEmpty()) {
                Files.writeString(directory.resolve(chart(fault)), new ThroughputChart(fault).svg());
            }
        }
        return Files.write(directory.resolve(PAGE), lines());
    }

    private List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(
                "# Failover report",
                "",
                "`%s`, begun %s, seed %d, commit %s. %s."
                        .formatted(
                                results.command(),
                                results.began(),
                                results.seed(),
                                results.commit(),
                                results.machine()),
                "",
                "%,d operations were %s in total. A gap is the longest time in which no commit was acknowledged to any"
                        .formatted(
                                results.faults().stream()
                                        .mapToLong(FaultResult::operations)
                                        .sum(),
                                results.unchecked() ? "completed, and not checked," : "checked"),
                "client, from the fault to the end of the round, in ms over all rounds. The slowdown is the p99 of acknowledged",
                "commits during the fault divided by the p99 before it, the median of all rounds.",
                ""));
        Table table = new Table()
                .left("fault", "")
                .right("rounds", "operations", "gap p50", "p99", "max", "slowdown")
                .left("verdict");
        results.faults().forEach(fault -> table.row(cells(fault)));
        lines.addAll(table.markdown());
        results.faults().forEach(fault -> section("What failed in " + fault.id(), fault.allFailures(), lines));
        results.faults()
                .forEach(fault -> section(
                        "Limits exceeded in %s, not enforced".formatted(fault.id()), fault.allExcused(), lines));
        lines.addAll(List.of("", "## Acknowledged commits/s around the fault", ""));
        results.faults().stream()
                .filter(fault -> !fault.rounds().isEmpty())
                .forEach(fault -> lines.add("![%s, %s](%s)".formatted(fault.id(), fault.title(), chart(fault))));
        return lines;
    }

    private List<String> cells(FaultResult fault) {
        if (fault.isSkipped()) {
            return List.of(fault.id(), fault.title(), "", "", "", "", "", "", "skipped: " + fault.skipped());
        }
        return List.of(
                fault.id(),
                fault.title(),
                Table.number(fault.rounds().size(), 0),
                Table.number((double) fault.operations(), 0),
                Table.number(fault.gapMillis(0.5), 0),
                Table.number(fault.gapMillis(0.99), 0),
                Table.number(fault.gapMillis(1), 0),
                fault.slowdown() == 0 ? "" : Table.number(fault.slowdown(), 1),
                verdict(fault));
    }

    private String verdict(FaultResult fault) {
        if (!fault.isGood()) {
            return "**FAILED**";
        }
        if (results.unchecked()) {
            return "measured";
        }
        return fault.allExcused().isEmpty() ? "valid" : "valid; limits exceeded, not enforced";
    }

    private static void section(String title, List<String> findings, List<String> lines) {
        if (!findings.isEmpty()) {
            lines.addAll(List.of("", "## " + title, "", "```"));
            lines.addAll(findings);
            lines.add("```");
        }
    }

    private static String chart(FaultResult fault) {
        return fault.id() + ".svg";
    }
}
