package io.tidemark.cli.member;

import io.tidemark.cli.output.CommandGroup;
import io.tidemark.cli.output.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code tidemark leader}, a group of commands. */
@Command(name = "leader", description = "Transfers leadership.")
public final class LeaderCommand implements CommandGroup {

    @Override
    public List<Object> subcommands(Terminal terminal) {
        return List.of(new LeaderTransferCommand(terminal));
    }
}
