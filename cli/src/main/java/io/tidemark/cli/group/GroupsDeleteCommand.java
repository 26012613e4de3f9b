package io.tidemark.cli.group;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.Deletion;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.ReasonOption;
import io.tidemark.client.OffsetSelection;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tidemark groups delete}. */
@Command(
        name = "delete",
        description = {
            "Deletes all offsets of a group.",
            "Covers every topic and broker, atomically. A broker with the broker plug-in deletes its own copy too. "
                    + "Any other broker keeps its copy, and consumers resume from there."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark groups delete billing-canary --execute")
final class GroupsDeleteCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Parameters(paramLabel = "GROUP", description = "The consumer group.")
    private String name = "";

    @Option(
            names = "--even-if-empty",
            description = "Delete a group that has no positions, to remove the claims that Java clients have on it.")
    private boolean evenIfEmpty;

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final ReasonOption reason = new ReasonOption();

    GroupsDeleteCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        try (TidemarkClient client = servers.client()) {
            new Deletion(client, terminal, servers)
                    .carryOut(OffsetSelection.ofGroup(name).onAllBrokers(), plans, reason, evenIfEmpty);
        }
        return ExitCode.DONE;
    }
}
