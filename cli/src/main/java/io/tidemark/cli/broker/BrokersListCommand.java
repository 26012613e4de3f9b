package io.tidemark.cli.broker;

import io.tidemark.advice.SiteReport;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.connect.SiteReading;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.OutputFormat;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.BrokerList;
import io.tidemark.client.BrokerNotice;
import io.tidemark.client.BrokerStatus;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code tidemark brokers list}. */
@Command(
        name = "list",
        description = {
            "Shows each broker's state and master, and the things to fix.",
            "The other formats show the masters' claims and notices instead. A claim is attached if its master has written in the last 10 s."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark brokers list --output json")
final class BrokersListCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Mixin
    private final OutputOption output = new OutputOption();

    BrokersListCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, IOException {
        BrokerList list;
        Set<String> observing;
        List<BrokerNotice> notices;
        SiteReport report;
        try (TidemarkClient client = servers.client()) {
            list = client.listBrokers();
            observing = client.listObservingBrokers().stream()
                    .map(BrokerStatus::name)
                    .collect(Collectors.toSet());
            notices = client.listBrokerNotices();
            report = SiteReading.read(client, false).report();
        }
        if (output.format() == OutputFormat.table && !report.brokers().isEmpty()) {
            new ReportText(terminal, output, report).printList(list.brokers());
        } else {
            BrokerListing.print(terminal, output, list.brokers(), observing, notices);
        }
        if (list.brokers().isEmpty() && report.brokers().isEmpty()) {
            terminal.say(report.conclusion());
        }
        return ExitCode.DONE;
    }
}
