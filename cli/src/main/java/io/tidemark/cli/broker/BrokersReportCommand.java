package io.tidemark.cli.broker;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.OutputFormat;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.time.Durations;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.HistoryResult;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.Uncovered;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code tidemark brokers report}. */
@Command(
        name = "report",
        description = {
            "Shows what Tidemark gains, or would gain in full mode.",
            "The report has the brokers with and without the plug-in, the messages that a failover would repeat by broker and for the"
                    + " top groups, the groups that gain less or nothing, and the failovers so far. CSV has only the brokers."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark brokers report")
final class BrokersReportCommand implements Callable<Integer> {
    private static final int EVENTS_MAX = 1_000;
    private static final int FAILOVERS_SHOWN = 10;

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Mixin
    private final OutputOption output = new OutputOption();

    BrokersReportCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        List<BrokerCheck> checks;
        Map<String, List<HistoryEvent>> events;
        try (TidemarkClient client = servers.client()) {
            checks = longestRecorded(client.checkBrokerCoverage());
            events = events(client, checks);
        }
        if (checks.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.NOT_FOUND, "no broker has attached or reported. 'tidemark brokers list' says what to do.");
        }
        GainReport report = GainReport.of(checks, events);
        if (output.forPeople()) {
            printText(report, checks);
        } else if (output.format() == OutputFormat.json) {
            try (RowPrinter rows =
                    output.rows(terminal, List.of("periodMillis", "brokers", "topGroups", "noGain", "failovers"))) {
                rows.row(
                        report.periodMillis(),
                        report.brokers(),
                        report.topGroups(),
                        report.noGain(),
                        report.failovers());
            }
        } else {
            printBrokers(report);
        }
        return ExitCode.DONE;
    }

    /** Each node keeps its own figures, and starts again when it restarts. */
    private List<BrokerCheck> longestRecorded(List<BrokerCheck> first) {
        List<BrokerCheck> longest = first;
        for (ServerAddress address : servers.addresses()) {
            try (TidemarkClient node = servers.client(List.of(address))) {
                List<BrokerCheck> checks = node.checkBrokerCoverage();
                longest = GainReport.periodOf(checks) > GainReport.periodOf(longest) ? checks : longest;
            } catch (TidemarkException e) {
                terminal.say("The figures of " + address + " are left out: " + e.getMessage());
            }
        }
        return longest;
    }

    /** The figures do not need the history, so its failure only leaves out the failovers. */
    private Map<String, List<HistoryEvent>> events(TidemarkClient client, List<BrokerCheck> checks) {
        Map<String, List<HistoryEvent>> events = new HashMap<>();
        boolean isWhole = true;
        try {
            for (BrokerCheck check : checks) {
                if (!check.verdict().members().isEmpty()) {
                    String broker = check.verdict().broker();
                    HistoryResult<HistoryEvent> result = client.history()
                            .events(HistoryQuery.ofBroker(broker).limit(EVENTS_MAX));
                    events.put(broker, result.items());
                    isWhole &= result.complete() && !result.truncated();
                }
            }
        } catch (TidemarkException e) {
            terminal.say("The failovers are left out, because the history cannot be read: " + e.getMessage());
        }
        if (!isWhole) {
            terminal.say("The history is incomplete, so failovers may be missing.");
        }
        return events;
    }

    private void printText(GainReport report, List<BrokerCheck> checks) throws IOException {
        long covered =
                report.brokers().stream().filter(GainReport.Broker::covered).count();
        long ready = report.brokers().stream()
                .filter(GainReport.Broker::wouldBeProtected)
                .count();
        terminal.paragraph(
                0,
                "Covered: " + covered + " of "
                        + ChangePlan.count(report.brokers().size(), "broker")
                        + ". Protected, or ready for the full mode: " + ready + "."
                        + (ready < checks.size()
                                        || checks.stream()
                                                .flatMap(check -> check.uncovered().stream())
                                                .anyMatch(Uncovered::concernsSettings)
                                ? " 'tidemark brokers check' names what to fix."
                                : ""));
        heading("Messages that one failover would repeat, without and with Tidemark, in the last "
                + Durations.format(Duration.ofMillis(report.periodMillis())));
        printBrokers(report);
        if (report.periodMillis() < Duration.ofDays(1).toMillis()) {
            terminal.paragraph(2, "That is less than a day, so it may miss your busiest hour.");
        }
        if (!report.topGroups().isEmpty()) {
            heading("Groups with the most at stake without Tidemark");
            try (RowPrinter rows = output.rows(terminal, List.of("group", "broker", "mean", "peak"))) {
                for (GainReport.Group group : report.topGroups()) {
                    rows.row(group.group(), group.broker(), group.mean(), group.peak());
                }
            }
        }
        heading("Groups that gain less, or nothing");
        report.noGain().forEach(each -> terminal.paragraph(2, each.broker() + ", " + groups(each) + ": " + each.why()));
        if (report.noGain().isEmpty()) {
            terminal.paragraph(2, "None of the groups that are connected to a covered broker now.");
        }
        printFailovers(report.failovers());
        heading("What the figures count");
        terminal.paragraph(
                2,
                "They are differences of committed offsets, for consumers that restart or rebalance. So they include the messages that a group's filter leaves out. They omit what a consumer has read but not committed, and the commits of the last moment, which repeat with Tidemark too. A node starts its period again when it restarts.");
    }

    private void printBrokers(GainReport report) throws IOException {
        List<String> columns = Stream.concat(Stream.of("broker", "verdict"), StakeCells.COLUMNS.stream())
                .toList();
        try (RowPrinter rows = output.rows(terminal, columns)) {
            for (GainReport.Broker broker : report.brokers()) {
                List<@Nullable Object> cells = new ArrayList<>(List.of(broker.broker(), broker.verdict()));
                cells.addAll(StakeCells.of(broker.stake()));
                rows.row(cells.toArray());
            }
        }
    }

    private static String groups(GainReport.NoGain each) {
        long more = each.groupCount() - each.groups().size();
        return each.groups().isEmpty()
                ? each.kind()
                : String.join(", ", each.groups()) + (more > 0 ? " and " + more + " more" : "");
    }

    private void printFailovers(List<GainReport.Failover> failovers) {
        heading("Failovers and restarts in the history");
        failovers.stream()
                .limit(FAILOVERS_SHOWN)
                .forEach(each -> terminal.paragraph(
                        2,
                        each.time() + " " + each.broker()
                                + (each.event().equals("restart")
                                        ? " restarted at "
                                        : " failed over from " + each.from() + " to ")
                                + each.to() + "; "
                                + avoided(List.of(each), each.outcome().equals("observed"))
                                + (Set.of("protected", "observed").contains(each.outcome())
                                        ? "."
                                        : " (" + each.outcome() + "; see 'tidemark brokers history').")));
        if (failovers.isEmpty()) {
            terminal.paragraph(2, "None.");
        }
        failovers.stream()
                .collect(Collectors.partitioningBy(each -> each.outcome().equals("observed")))
                .forEach((observed, some) -> {
                    if (some.size() > 1) {
                        terminal.paragraph(
                                2,
                                (observed ? "Total in observe mode: " : "Total in full mode: ")
                                        + avoided(some, observed) + ".");
                    }
                });
    }

    private static String avoided(List<GainReport.Failover> failovers, boolean observed) {
        return ChangePlan.count(
                        failovers.stream()
                                .mapToLong(GainReport.Failover::repeatsAvoided)
                                .sum(),
                        "repeat") + " and "
                + ChangePlan.count(
                        failovers.stream()
                                .mapToLong(GainReport.Failover::skipsAvoided)
                                .sum(),
                        "skip")
                + (observed ? " would have been avoided" : " avoided");
    }

    private void heading(String text) {
        terminal.out().println();
        terminal.paragraph(0, text + ":");
    }
}
