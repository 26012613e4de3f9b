package io.tidemark.cli.offline;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.output.Terminal;
import io.tidemark.core.founding.FoundingPlan;
import io.tidemark.core.founding.FoundingPlan.Standing;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tidemark restore}. Asks no cluster; run on a node's host. */
@Command(
        name = "restore",
        description = {
            "Founds a new cluster with the offsets of a backup.",
            "One node, which is stopped and has an empty directory, gets them and leads the cluster alone; the others are "
                    + "added to it as to any. There is no moment at which the cluster lacks an offset. The backup may be any "
                    + "consumerOffset.json of Tidemark's. Run again after an interruption, it goes on."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark restore offsets.json --config /etc/tidemark/n1.conf --execute")
public final class RestoreCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Parameters(paramLabel = "FILE", description = "The backup.")
    private String backup = "";

    @Mixin
    private final FoundingSteps steps = new FoundingSteps();

    @Option(
            names = "--replace",
            description =
                    "Also when the node's directory is not empty: what is there is kept as identity.lost-N and raft.lost-N.")
    private boolean replace;

    public RestoreCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException, CommandFailedException {
        return steps.take(
                terminal, (founder, settings, execute) -> founder.withBackup(settings, backup, execute), this::missing);
    }

    private String missing(FoundingPlan plan) {
        return plan.standing() == Standing.EMPTY || replace
                ? ""
                : plan.directory()
                        + " has the data of a cluster's member. Give the node an empty directory, or add --replace"
                        + " to have that data kept under other names.";
    }
}
