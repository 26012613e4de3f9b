package io.tidemark.cli.broker;

import io.tidemark.cli.output.CommandGroup;
import io.tidemark.cli.output.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code tidemark brokers}, a group of commands. */
@Command(name = "brokers", description = "Shows, checks and forgets the brokers that use the broker plug-in.")
public final class BrokersCommand implements CommandGroup {

    @Override
    public List<Object> subcommands(Terminal terminal) {
        return List.of(
                new BrokersListCommand(terminal),
                new BrokersCheckCommand(terminal),
                new BrokersReportCommand(terminal),
                new BrokersHistoryCommand(terminal),
                new BrokersRetireCommand(terminal),
                new BrokersForgetCommand(terminal));
    }
}
