package io.tidemark.cli.offline;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.core.founding.FoundingPlan;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tidemark recover}. Asks no cluster: there is none any more. Run on the survivor's host. */
@Command(
        name = "recover",
        description = {
            "Goes on with one node when a majority is lost for good.",
            "The node, which is stopped, founds a new cluster with all that it has, and leads it alone; others are added to it "
                    + "as to any. Commits that the lost nodes acknowledged without it are gone, so --execute is not enough. "
                    + "While a majority can still be brought back, do that instead."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark recover --config /etc/tidemark/n1.conf --lose-acknowledged-commits --execute")
public final class RecoverCommand implements Callable<Integer> {

    private static final String AGREEMENT = "--lose-acknowledged-commits";

    private final Terminal terminal;

    @Mixin
    private final FoundingSteps steps = new FoundingSteps();

    @Option(names = AGREEMENT, description = "That commits may be lost for good which the cluster had acknowledged.")
    private boolean agreed;

    public RecoverCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException, CommandFailedException {
        return steps.take(
                terminal, (founder, settings, execute) -> founder.withRemains(settings, execute), this::missing);
    }

    private String missing(FoundingPlan plan) {
        Instant newest = Instant.ofEpochMilli(plan.timeMillis());
        long minutes = Math.max(0, Duration.between(newest, Instant.now()).toMinutes());
        terminal.say("The other voters were " + String.join(", ", plan.otherVoters())
                + ", and none of them answers. " + plan.node() + " has everything up to index " + plan.index()
                + " of term " + plan.term() + "; its newest commit is of " + newest + ", "
                + ChangePlan.count(minutes, "minute") + " ago. What the others acknowledged after that will be lost.");
        return agreed
                ? ""
                : "it loses commits that were acknowledged. If that is how it has to be, add " + AGREEMENT + ".";
    }
}
