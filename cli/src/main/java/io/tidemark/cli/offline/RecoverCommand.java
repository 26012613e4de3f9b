package io.tidemark.cli.offline;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.table.stopped.BootstrapPlan;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tidemark recover}. Runs on the surviving node's host, after the cluster has lost its quorum. */
@Command(
        name = "recover",
        description = {
            "Recovers from one surviving node after a majority is permanently lost or has changed its addresses.",
            "Stop the node first. It bootstraps a new cluster from all its data, as the only voter; add"
                    + " other nodes as usual. Acknowledged commits that never reached this node are lost, so "
                    + "--lose-acknowledged-commits is required as well as --execute. If a majority can still be "
                    + "brought back, do that instead. If only the addresses changed, use --other-logs, which loses nothing."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark recover --config /etc/tidemark/n1.conf --lose-acknowledged-commits --execute")
public final class RecoverCommand implements Callable<Integer> {

    private static final String AGREEMENT = "--lose-acknowledged-commits";

    private final Terminal terminal;

    @Mixin
    private final BootstrapSteps steps = new BootstrapSteps();

    @Option(names = AGREEMENT, description = "Accept that acknowledged commits may be lost permanently.")
    private boolean agreed;

    @Option(
            names = "--other-logs",
            split = ",",
            paramLabel = "NAME@HOST:PORT=TERM:INDEX",
            converter = LastEntry.Converter.class,
            description =
                    "The last log entries of other stopped voters, as this command prints them there. If this node has the newest log of a majority, no acknowledged commit is lost.")
    private List<LastEntry> otherLogs = List.of();

    public RecoverCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException, CommandFailedException {
        return steps.take(
                terminal,
                (bootstrapper, settings, execute) -> bootstrapper.withRemains(settings, execute),
                this::missing,
                plan -> {});
    }

    private String missing(BootstrapPlan plan) {
        LastEntry own = new LastEntry(plan.node(), plan.address(), plan.term(), plan.index());
        terminal.say("The last log entry is " + own + ".");
        Optional<LastEntry> newer =
                otherLogs.stream().filter(other -> other.isAfter(own)).findFirst();
        if (newer.isPresent()) {
            return newer.get() + " is newer than " + own + ". Recover "
                    + newer.get().node() + " instead.";
        }
        // Every acknowledged commit is on a majority of the voters, so the newest log of any majority has it.
        // If this node is not a voter, it counts as an additional one, which is at least as strict.
        int compared = 1 + otherVotersCompared(plan);
        int majority = (plan.otherVoters().size() + 1) / 2 + 1;
        if (compared >= majority) {
            terminal.say(plan.node()
                    + " has the newest log of a majority of the voters, so no acknowledged commit is lost.");
            return "";
        }
        Instant newest = Instant.ofEpochMilli(plan.timeMillis());
        long minutes = Math.max(0, Duration.between(newest, Instant.now()).toMinutes());
        terminal.say("The other voters were " + String.join(", ", plan.otherVoters())
                + ", and none of them responds. " + plan.node() + " has everything up to index " + plan.index()
                + " of term " + plan.term() + "; its newest commit is from " + newest + ", "
                + ChangePlan.count(minutes, "minute") + " ago. Acknowledged commits after that will be lost.");
        return agreed
                ? ""
                : "recovery loses acknowledged commits. To accept that, add " + AGREEMENT
                        + ". If only the addresses changed, name at least "
                        + ChangePlan.count(majority - 1, "other voter") + " in --other-logs instead.";
    }

    /** Counts the voters in {@code --other-logs}. A learner or a removed node may lack commits that a majority has. */
    private int otherVotersCompared(BootstrapPlan plan) {
        Set<String> voters = new HashSet<>();
        for (LastEntry other : otherLogs) {
            if (other.node().equals(plan.node())) {
                continue;
            }
            if (plan.otherVoters().contains(other.address())) {
                voters.add(other.address());
            } else {
                terminal.say(other + " does not count, because " + other.address() + " is not one of the other voters "
                        + plan.otherVoters() + ". If " + other.node()
                        + " was a voter, put its former address after the @.");
            }
        }
        return voters.size();
    }
}
