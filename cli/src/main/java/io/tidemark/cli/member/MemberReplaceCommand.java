package io.tidemark.cli.member;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code tidemark member replace}. */
@Command(
        name = "replace",
        description = {
            "Restores a member that lost its disk.",
            "Removes the member, adds it back as a learner, and promotes it when it has caught up. "
                    + "Reports when to start the node. If interrupted, run it again to resume."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark member replace n2 --execute --server 10.0.0.1:7911,10.0.0.3:7911")
final class MemberReplaceCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final MemberSteps steps = new MemberSteps();

    @Parameters(paramLabel = "NODE", description = "The member's name.")
    private String node = "";

    MemberReplaceCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        return steps.take(terminal, plan -> plan.vote(node), connection -> connection.replaceMember(node));
    }
}
