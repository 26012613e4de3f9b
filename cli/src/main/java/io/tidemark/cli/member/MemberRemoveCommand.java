package io.tidemark.cli.member;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code tidemark member remove}. */
@Command(
        name = "remove",
        description = {
            "Removes a voter or a learner.",
            "A leader transfers leadership first. Stop the node afterwards. Rejected if the remaining "
                    + "voters would not form a quorum. If interrupted, run it again to resume."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark member remove n1 --execute --server 10.0.0.2:7911")
final class MemberRemoveCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final MemberSteps steps = new MemberSteps();

    @Parameters(paramLabel = "NODE", description = "The member's name, or its Raft address.")
    private String node = "";

    MemberRemoveCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        return steps.take(terminal, plan -> plan.leave(node), connection -> connection.removeMember(node));
    }
}
