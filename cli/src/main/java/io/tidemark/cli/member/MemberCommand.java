package io.tidemark.cli.member;

import io.tidemark.cli.output.CommandGroup;
import io.tidemark.cli.output.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code tidemark member}, a group of commands. */
@Command(name = "member", description = "Shows and changes the cluster's members.")
public final class MemberCommand implements CommandGroup {

    @Override
    public List<Object> subcommands(Terminal terminal) {
        return List.of(
                new MemberListCommand(terminal),
                new MemberJoinCommand(terminal),
                new MemberAddCommand(terminal),
                new MemberPromoteCommand(terminal),
                new MemberUpdateCommand(terminal),
                new MemberRemoveCommand(terminal),
                new MemberReplaceCommand(terminal));
    }
}
