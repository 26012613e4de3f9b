package io.tidemark.cli.broker;

import io.tidemark.advice.BrokerEvent;
import io.tidemark.advice.BrokerState;
import io.tidemark.advice.BrokerSummary;
import io.tidemark.advice.Repeats;
import io.tidemark.advice.SiteReport;
import io.tidemark.cli.connect.SiteReading;
import io.tidemark.cli.output.OutputFormat;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.FailoverNote;
import io.tidemark.core.protocol.verdict.Stake;
import io.tidemark.core.text.Words;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints the report for programs, with the fields that releases have promised. */
final class ReportRows {
    /** @param covered whether it has the plug-in */
    record Broker(
            String broker,
            String verdict,
            boolean covered,
            boolean wouldBeProtected,
            @Nullable Stake stake,
            @Nullable Repeats running,
            @Nullable Repeats restarted) {}

    /** @param groups the first of {@code groupCount} groups; none if the reason does not concern known groups */
    record NoGain(String broker, String kind, List<String> groups, long groupCount, String why) {}

    record Failover(
            String time,
            String broker,
            String event,
            String from,
            String to,
            String outcome,
            long repeatsAvoided,
            long skipsAvoided) {}

    private ReportRows() {}

    static void print(Terminal terminal, OutputOption output, SiteReading site) throws IOException {
        SiteReport report = site.report();
        Map<String, BrokerSummary> summaries =
                report.brokers().stream().collect(Collectors.toMap(BrokerSummary::broker, broker -> broker));
        List<Broker> brokers = site.checks().stream()
                .map(check -> broker(
                        check,
                        Objects.requireNonNull(summaries.get(check.verdict().broker()))))
                .toList();
        if (output.format() == OutputFormat.json) {
            try (RowPrinter rows = output.rows(
                    terminal,
                    List.of(
                            "periodMillis",
                            "brokers",
                            "topGroups",
                            "noGain",
                            "failovers",
                            "fixes",
                            "conclusion",
                            "losses",
                            "skips"))) {
                rows.row(
                        periodOf(site),
                        brokers,
                        report.topGroups(),
                        site.checks().stream().flatMap(ReportRows::noGain).toList(),
                        report.failovers().rows().stream()
                                .map(ReportRows::failover)
                                .toList(),
                        report.fixes(),
                        report.conclusion(),
                        report.losses(),
                        report.skips());
            }
            report.failovers().note().lines().forEach(terminal::say);
            return;
        }
        List<String> columns = Stream.of(
                        List.of("broker", "verdict"), StakeCells.COLUMNS, List.of("runningWithout", "runningWith"))
                .flatMap(List::stream)
                .toList();
        try (RowPrinter rows = output.rows(terminal, columns)) {
            for (Broker broker : brokers) {
                List<@Nullable Object> cells = new ArrayList<>(List.of(broker.broker(), broker.verdict()));
                cells.addAll(StakeCells.of(broker.stake()));
                cells.add(
                        broker.running() == null
                                ? null
                                : (Long) broker.running().meanWithout());
                cells.add(
                        broker.running() == null
                                ? null
                                : (Long) broker.running().meanWith());
                rows.row(cells.toArray());
            }
        }
    }

    /** Returns the longest period of the brokers' figures, in milliseconds. */
    static long periodOf(SiteReading site) {
        return site.report().brokers().stream()
                .mapToLong(BrokerSummary::periodMillis)
                .max()
                .orElse(0);
    }

    private static Broker broker(BrokerCheck check, BrokerSummary summary) {
        return new Broker(
                summary.broker(),
                summary.state().word(),
                summary.state() != BrokerState.NOT_COVERED,
                check.wouldBeProtected(),
                check.stake(),
                summary.running(),
                summary.restarted());
    }

    private static Stream<NoGain> noGain(BrokerCheck check) {
        String broker = check.verdict().broker();
        List<String> skipped = check.verdict().skippedGroups();
        return Stream.concat(
                skipped.isEmpty()
                        ? Stream.empty()
                        : Stream.of(new NoGain(
                                broker,
                                "not-storable",
                                skipped,
                                skipped.size(),
                                "Tidemark cannot store their positions.")),
                check.uncovered().stream()
                        .filter(each -> !each.concernsSettings())
                        .map(each -> new NoGain(
                                broker,
                                each.kind(),
                                each.groups(),
                                each.groupCount(),
                                each.description() + " " + each.remedy())));
    }

    private static Failover failover(BrokerEvent row) {
        FailoverNote note = Objects.requireNonNull(row.failover());
        return new Failover(
                Words.time(row.timeMillis()),
                row.broker(),
                note.event(),
                note.from(),
                note.master(),
                note.outcome(),
                note.repeats(),
                note.skips());
    }
}
