package io.tidemark.cli.scan;

import io.tidemark.advice.ScanReport;
import io.tidemark.cli.broker.LossText;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.OutputFormat;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.core.text.Words;
import java.io.IOException;
import java.util.List;

/** Prints the report of a scan. */
record ScanText(Terminal terminal, OutputOption output, ScanReport report) {

    private static final int ROWS_SHOWN = 10;

    void print(boolean explains) throws IOException {
        if (output.format() == OutputFormat.json) {
            terminal.json(report);
            return;
        } else if (!output.forPeople()) {
            printGroups(report.groups());
            report.unseen().forEach(terminal::say);
            return;
        }
        LossText.printConclusion(terminal, report.conclusion());
        LossText.print(terminal, report.losses());
        terminal.heading("What consumers would receive twice if the master died and they restarted, in messages");
        try (RowPrinter rows = output.rows(terminal, List.of("broker", "release", "slaves", "now", "mean", "peak"))) {
            for (ScanReport.Broker broker : shown(report.brokers())) {
                ScanReport.Messages repeats = broker.repeats();
                rows.row(
                        new FreeText(broker.broker()),
                        new FreeText(broker.release()),
                        broker.slaves(),
                        repeats.now(),
                        repeats.mean(),
                        repeats.peak());
            }
        }
        if (report.brokers().stream().anyMatch(broker -> broker.slaves() == 0)) {
            terminal.paragraph(0, "Without a slave, the figures are estimates for a crash and a restart.");
        }
        if (!report.groups().isEmpty()) {
            terminal.out().println();
            printGroups(shown(report.groups()));
        }
        if (shown(report.groups()).size() < report.groups().size()
                || shown(report.brokers()).size() < report.brokers().size()) {
            terminal.paragraph(0, "Those are the largest figures. --output wide has all.");
        }
        terminal.heading("Not seen");
        shown(report.unseen()).forEach(sentence -> terminal.paragraph(2, sentence));
        terminal.paragraph(2, ScanReport.LIMITS);
        if (explains) {
            terminal.heading("Terms");
            terminal.paragraph(
                    2,
                    "Now, mean, peak: how far the master's offsets were ahead of its slave's at the end of these "
                            + Words.duration(report.periodMillis())
                            + ", on average, and at most. Consumers that keep running repeat these messages only if they use POP.");
        }
    }

    private <T> List<T> shown(List<T> all) {
        return output.format() == OutputFormat.wide ? all : all.subList(0, Math.min(all.size(), ROWS_SHOWN));
    }

    private void printGroups(List<ScanReport.Group> groups) throws IOException {
        try (RowPrinter rows = output.rows(terminal, List.of("group", "broker", "now", "mean", "peak"))) {
            for (ScanReport.Group group : groups) {
                ScanReport.Messages repeats = group.repeats();
                rows.row(
                        new FreeText(group.group()),
                        new FreeText(group.broker()),
                        repeats.now(),
                        repeats.mean(),
                        repeats.peak());
            }
        }
    }
}
