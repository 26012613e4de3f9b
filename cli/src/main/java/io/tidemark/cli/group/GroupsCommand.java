package io.tidemark.cli.group;

import io.tidemark.cli.output.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code tidemark groups}, a group of commands. */
@Command(name = "groups", description = "Shows, deletes and copies consumer groups.")
public final class GroupsCommand {

    private GroupsCommand() {}

    /** Creates the command with its subcommands. */
    public static CommandLine line(Terminal terminal) {
        return new CommandLine(new GroupsCommand())
                .addSubcommand(new GroupsListCommand(terminal))
                .addSubcommand(new GroupsDescribeCommand(terminal))
                .addSubcommand(new GroupsDeleteCommand(terminal))
                .addSubcommand(new GroupsCloneCommand(terminal));
    }
}
