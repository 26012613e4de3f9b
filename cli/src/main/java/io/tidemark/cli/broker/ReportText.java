package io.tidemark.cli.broker;

import io.tidemark.advice.BrokerSummary;
import io.tidemark.advice.Fix;
import io.tidemark.advice.Repeats;
import io.tidemark.advice.SiteReport;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.BrokerStatus;
import io.tidemark.core.text.Words;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Prints the parts of a node's report for people. */
record ReportText(Terminal terminal, OutputOption output, SiteReport report) {
    private static final int FAILOVERS_SHOWN = 10;

    /** Prints each broker's state and master, and all fixes. */
    void printList(List<BrokerStatus> claims) throws IOException {
        Map<String, BrokerStatus> byName =
                claims.stream().collect(Collectors.toMap(BrokerStatus::name, claim -> claim));
        try (RowPrinter rows = output.rows(terminal, List.of("broker", "state", "master", "lastWriteAgeMillis"))) {
            for (BrokerSummary broker : report.brokers()) {
                BrokerStatus claim = byName.get(broker.broker());
                rows.row(
                        broker.broker(),
                        broker.state().word(),
                        claim == null ? null : claim.owner(),
                        claim == null ? null : (Long) claim.lastWriteAge().toMillis());
            }
        }
        printFixes();
    }

    void printGain(SkipText skips, boolean explains) throws IOException {
        skips.printOpen();
        LossText.printConclusion(terminal, report.conclusion());
        LossText.print(terminal, report.losses());
        terminal.heading("What consumers would receive twice after one failover, in messages, on average");
        try (RowPrinter rows = output.rows(
                terminal,
                List.of(
                        "broker",
                        "state",
                        "ifConsumers",
                        "withoutTidemark",
                        "withIt",
                        "peak",
                        "peakTime",
                        "periodMillis"))) {
            for (BrokerSummary broker : report.brokers()) {
                if (broker.running() != null) {
                    print(rows, broker, "keep running", broker.running());
                }
                if (broker.restarted() != null) {
                    print(rows, broker, "restart", broker.restarted());
                } else {
                    rows.row(broker.broker(), broker.state().word(), null, null, null, null, null, null);
                }
            }
        }
        if (!report.topGroups().isEmpty()) {
            terminal.heading("Groups that repeat most without Tidemark if their consumers restart, in messages");
            try (RowPrinter rows = output.rows(terminal, List.of("group", "broker", "mean", "peak"))) {
                for (SiteReport.Group group : report.topGroups()) {
                    rows.row(group.group(), group.broker(), group.mean(), group.peak());
                }
            }
        }
        printFixes();
        terminal.heading("Failovers and restarts");
        report.failovers().rows().stream()
                .limit(FAILOVERS_SHOWN)
                .forEach(row -> terminal.paragraph(2, Words.time(row.timeMillis()) + " " + row.inWords()));
        report.failovers().note().lines().forEach(note -> terminal.paragraph(2, note));
        skips.printPast();
        if (explains) {
            terminal.heading("Terms");
            report.legend().forEach(term -> terminal.paragraph(2, term.term() + ": " + term.meaning()));
        }
    }

    private static void print(RowPrinter rows, BrokerSummary broker, String consumers, Repeats repeats)
            throws IOException {
        rows.row(
                broker.broker(),
                broker.state().word(),
                consumers,
                repeats.meanWithout(),
                repeats.meanWith(),
                repeats.peakWithout(),
                repeats.peakMillis() == 0 || repeats.peakWithout() == 0 ? null : Words.time(repeats.peakMillis()),
                broker.periodMillis());
    }

    void print(String label, Fix fix) {
        terminal.paragraph(2, label + ": " + fix.problem());
        if (!fix.remedy().isEmpty()) {
            terminal.paragraph(4, "Remedy: " + fix.remedy());
        }
    }

    private void printFixes() {
        if (!report.fixes().isEmpty()) {
            terminal.heading("To fix, worst first");
            report.fixes().forEach(fix -> print(fix.broker(), fix));
        }
    }
}
