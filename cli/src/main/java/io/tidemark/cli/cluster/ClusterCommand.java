package io.tidemark.cli.cluster;

import io.tidemark.cli.output.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code tidemark cluster}, a group of commands. */
@Command(name = "cluster", description = "Shows the cluster's status, bootstraps it and completes an upgrade.")
public final class ClusterCommand {

    private ClusterCommand() {}

    /** Creates the command with its subcommands. */
    public static CommandLine line(Terminal terminal) {
        return new CommandLine(new ClusterCommand())
                .addSubcommand(new ClusterStatusCommand(terminal))
                .addSubcommand(new ClusterFormCommand(terminal))
                .addSubcommand(new ClusterUpgradeCommand(terminal));
    }
}
