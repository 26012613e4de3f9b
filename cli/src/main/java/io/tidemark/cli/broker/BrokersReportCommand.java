package io.tidemark.cli.broker;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.connect.SiteReading;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.ExplainOption;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code tidemark brokers report}. */
@Command(
        name = "report",
        description = {
            "Shows what Tidemark gains, or would gain in full mode.",
            "The report begins with the messages that consumers have skipped, which 'redeliver' delivers. It then has a conclusion,"
                    + " the ways to lose messages with RocketMQ's own remedies, the messages that a failover would repeat if consumers keep running and if they restart, the top groups,"
                    + " the things to fix, and the failovers so far. CSV has only the brokers."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark brokers report")
final class BrokersReportCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Mixin
    private final ExplainOption explain = new ExplainOption();

    BrokersReportCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        SiteReading site = longestRecorded();
        if (site.checks().isEmpty()) {
            throw new CommandFailedException(ExitCode.NOT_FOUND, site.report().conclusion());
        } else if (output.forPeople()) {
            new ReportText(terminal, output, site.report())
                    .printGain(new SkipText(terminal, servers, site.report()), explain.isGiven());
        } else {
            ReportRows.print(terminal, output, site);
        }
        return ExitCode.DONE;
    }

    /** Each node keeps its own figures, so a new node has few. */
    private SiteReading longestRecorded() throws TidemarkException {
        SiteReading longest;
        try (TidemarkClient client = servers.client()) {
            longest = SiteReading.read(client, true);
        }
        for (ServerAddress address : servers.addresses()) {
            try (TidemarkClient node = servers.client(List.of(address))) {
                SiteReading site = SiteReading.read(node, true);
                longest = ReportRows.periodOf(site) > ReportRows.periodOf(longest) ? site : longest;
            } catch (TidemarkException e) {
                terminal.say("The figures of " + address + " are left out: " + e.getMessage());
            }
        }
        return longest;
    }
}
