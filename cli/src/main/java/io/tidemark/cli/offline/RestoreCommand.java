package io.tidemark.cli.offline;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.file.HistoryFile;
import io.tidemark.cli.output.Terminal;
import io.tidemark.table.stopped.BootstrapPlan;
import io.tidemark.table.stopped.BootstrapPlan.Standing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tidemark restore}. Runs on a node's host and needs no running cluster. */
@Command(
        name = "restore",
        description = {
            "Bootstraps a new cluster from a backup.",
            "Writes the offsets to one stopped node with an empty directory, which becomes the only "
                    + "voter; add other nodes as usual. The cluster has every offset from its first start. The "
                    + "backup may be any consumerOffset.json written by Tidemark. If interrupted, run it again to"
                    + " resume."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark restore offsets.json --config /etc/tidemark/n1.conf --execute")
public final class RestoreCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Parameters(paramLabel = "FILE", description = "The backup.")
    private String backup = "";

    @Mixin
    private final BootstrapSteps steps = new BootstrapSteps();

    @Option(
            names = "--replace",
            description = "Restore even if the node's directory is not empty. Its data is kept as "
                    + "identity.lost-N and raft.lost-N.")
    private boolean replace;

    @Option(
            names = "--history",
            paramLabel = "HISTORY_FILE",
            description = "Also restore the history, from the file that 'tidemark backup --history' wrote.")
    private Optional<Path> history = Optional.empty();

    public RestoreCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException, CommandFailedException {
        return steps.take(
                terminal,
                (bootstrapper, settings, execute) -> bootstrapper.withBackup(settings, backup, execute),
                this::missing,
                this::installHistory);
    }

    private void installHistory(BootstrapPlan plan) throws IOException, CommandFailedException {
        if (history.isPresent()) {
            HistoryFile.install(history.get(), plan.clusterId(), Path.of(plan.directory()));
            terminal.say(plan.node() + " imports the history when it starts.");
        }
    }

    private String missing(BootstrapPlan plan) throws IOException {
        if (history.isPresent()) {
            HistoryFile.verify(history.get(), plan.clusterId());
            terminal.say("Verified the history in " + history.get() + ".");
        }
        return plan.standing() == Standing.EMPTY || replace
                ? ""
                : plan.directory()
                        + " holds the data of a cluster member. Give the node an empty directory, or add "
                        + "--replace to keep that data under other names.";
    }
}
