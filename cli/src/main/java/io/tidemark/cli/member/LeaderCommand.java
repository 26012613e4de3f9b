package io.tidemark.cli.member;

import io.tidemark.cli.output.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code tidemark leader}, a group of commands. */
@Command(name = "leader", description = "Transfers leadership.")
public final class LeaderCommand {

    private LeaderCommand() {}

    /** Creates the command with its subcommands. */
    public static CommandLine line(Terminal terminal) {
        return new CommandLine(new LeaderCommand()).addSubcommand(new LeaderTransferCommand(terminal));
    }
}
