package io.tidemark.cli.group;

import io.tidemark.cli.output.CommandGroup;
import io.tidemark.cli.output.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code tidemark groups}, a group of commands. */
@Command(name = "groups", description = "Shows, deletes and copies consumer groups.")
public final class GroupsCommand implements CommandGroup {

    @Override
    public List<Object> subcommands(Terminal terminal) {
        return List.of(
                new GroupsListCommand(terminal),
                new GroupsDescribeCommand(terminal),
                new GroupsDeleteCommand(terminal),
                new GroupsCloneCommand(terminal));
    }
}
