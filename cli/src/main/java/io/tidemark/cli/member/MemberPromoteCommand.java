package io.tidemark.cli.member;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code tidemark member promote}. */
@Command(
        name = "promote",
        description = {
            "Makes a learner a voter.",
            "Waits until the learner has caught up. If interrupted, run it again to resume."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark member promote n4 --execute --server 10.0.0.1:7911")
final class MemberPromoteCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final MemberSteps steps = new MemberSteps();

    @Parameters(paramLabel = "NODE", description = "The member's name, or its Raft address.")
    private String node = "";

    MemberPromoteCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        return steps.take(terminal, plan -> plan.vote(node), connection -> connection.promoteMember(node));
    }
}
