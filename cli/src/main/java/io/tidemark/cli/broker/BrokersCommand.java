package io.tidemark.cli.broker;

import io.tidemark.cli.output.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code tidemark brokers}, a group of commands. */
@Command(name = "brokers", description = "Shows, checks and forgets the brokers that use the broker plug-in.")
public final class BrokersCommand {

    private BrokersCommand() {}

    /** Creates the command with its subcommands. */
    public static CommandLine line(Terminal terminal) {
        return new CommandLine(new BrokersCommand())
                .addSubcommand(new BrokersListCommand(terminal))
                .addSubcommand(new BrokersCheckCommand(terminal))
                .addSubcommand(new BrokersReportCommand(terminal))
                .addSubcommand(new BrokersHistoryCommand(terminal))
                .addSubcommand(new BrokersRetireCommand(terminal))
                .addSubcommand(new BrokersForgetCommand(terminal));
    }
}
