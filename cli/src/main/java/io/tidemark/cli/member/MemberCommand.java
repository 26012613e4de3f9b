package io.tidemark.cli.member;

import io.tidemark.cli.output.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code tidemark member}, a group of commands. */
@Command(name = "member", description = "Shows the members of the cluster, and changes them.")
public final class MemberCommand {

    private MemberCommand() {}

    /** The group with its commands. */
    public static CommandLine line(Terminal terminal) {
        return new CommandLine(new MemberCommand())
                .addSubcommand(new MemberListCommand(terminal))
                .addSubcommand(new MemberAddCommand(terminal))
                .addSubcommand(new MemberPromoteCommand(terminal))
                .addSubcommand(new MemberRemoveCommand(terminal))
                .addSubcommand(new MemberReplaceCommand(terminal));
    }
}
