package io.tidemark.cli.member;

import io.tidemark.cli.output.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code tidemark member}, a group of commands. */
@Command(name = "member", description = "Shows and changes the cluster's members.")
public final class MemberCommand {

    private MemberCommand() {}

    /** Creates the command with its subcommands. */
    public static CommandLine line(Terminal terminal) {
        return new CommandLine(new MemberCommand())
                .addSubcommand(new MemberListCommand(terminal))
                .addSubcommand(new MemberAddCommand(terminal))
                .addSubcommand(new MemberPromoteCommand(terminal))
                .addSubcommand(new MemberUpdateCommand(terminal))
                .addSubcommand(new MemberRemoveCommand(terminal))
                .addSubcommand(new MemberReplaceCommand(terminal));
    }
}
