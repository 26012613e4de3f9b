package io.tidemark.cli.broker;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.history.EventText;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.OutputFormat;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.HistoryResult;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tidemark brokers history}. */
@Command(
        name = "history",
        description = {
            "Shows a broker's failovers, restarts and notices, newest first.",
            "A failover is one row, with the repeats and skips that were avoided, or why the broker kept its own offsets."
                    + " The other formats show each event, with a reason that begins with its kind."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark brokers history broker-a")
final class BrokersHistoryCommand implements Callable<Integer> {

    private static final List<String> COLUMNS = List.of("revision", "time", "account", "address", "reason");

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Parameters(paramLabel = "NAME", description = "The broker's name, as 'brokers list' shows it.")
    private String name = "";

    @Option(
            names = "--limit",
            defaultValue = "1000",
            paramLabel = "N",
            description = "The maximum number of events to read (default: ${DEFAULT-VALUE}).")
    private int limit;

    @Mixin
    private final OutputOption output = new OutputOption();

    BrokersHistoryCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        HistoryQuery query = query();
        HistoryResult<HistoryEvent> result;
        try (TidemarkClient client = servers.client()) {
            result = client.history().events(query);
        }
        if (output.format() == OutputFormat.table) {
            EventText.print(terminal, result.items(), name, key -> true);
        } else {
            try (RowPrinter rows = output.rows(terminal, COLUMNS)) {
                for (HistoryEvent event : result.items()) {
                    rows.row(
                            event.revision(),
                            event.time().toString(),
                            new FreeText(event.account()),
                            new FreeText(event.address()),
                            new FreeText(reason(event)));
                }
            }
        }
        if (result.truncated()) {
            terminal.say("Stopped after " + ChangePlan.count(limit, "event") + ". Raise --limit.");
        } else if (result.items().isEmpty()) {
            terminal.say("No claim or notice of " + name + " is recorded.");
        }
        if (!result.complete()) {
            terminal.say(result.describeGap("for this broker"));
        }
        return ExitCode.DONE;
    }

    /** The events that 0.3.0 and older have stored have no name. Of those, only 'brokers forget' is part of an operation. */
    private static String reason(HistoryEvent event) {
        String reason = event.reason();
        if (event.kind() != HistoryEvent.Kind.CLAIM) {
            return reason.isEmpty() ? event.kind().name().toLowerCase(Locale.ROOT) : reason;
        }
        if (event.operation() != 0 && !reason.startsWith("forget: ")) {
            return reason.isEmpty() ? "forget" : "forget: " + reason;
        }
        return reason.isEmpty() ? "claim" : reason;
    }

    private HistoryQuery query() throws CommandFailedException {
        try {
            return HistoryQuery.ofBroker(name).limit(limit);
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }
}
