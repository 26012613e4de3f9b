package io.tidemark.cli.cluster;

import io.tidemark.cli.output.CommandGroup;
import io.tidemark.cli.output.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code tidemark cluster}, a group of commands. */
@Command(name = "cluster", description = "Shows the cluster's status, bootstraps it and completes an upgrade.")
public final class ClusterCommand implements CommandGroup {

    @Override
    public List<Object> subcommands(Terminal terminal) {
        return List.of(
                new ClusterStatusCommand(terminal),
                new ClusterFormCommand(terminal),
                new ClusterUpgradeCommand(terminal));
    }
}
