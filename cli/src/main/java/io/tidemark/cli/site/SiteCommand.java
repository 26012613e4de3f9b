package io.tidemark.cli.site;

import io.tidemark.cli.output.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code tidemark site}, a group of commands. */
@Command(
        name = "site",
        hidden = true,
        description = "Steps of a node's install script. They may change in any release.")
public final class SiteCommand {

    private SiteCommand() {}

    /** Creates the command with its subcommands. */
    public static CommandLine line(Terminal terminal) {
        return new CommandLine(new SiteCommand())
                .addSubcommand(new AddressCommand(terminal))
                .addSubcommand(new CheckRestartCommand(terminal))
                .addSubcommand(new GetCommand(terminal))
                .addSubcommand(new SettingsCommand());
    }
}
