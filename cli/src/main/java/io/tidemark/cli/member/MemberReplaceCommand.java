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
            "Puts back a member that lost its disk.",
            "Takes it out, lets it catch up as a learner, makes it a voter. Tells when the node has to be "
                    + "started. Run again, it goes on where it stopped."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark member replace n2 --execute --server 10.0.0.1:10911,10.0.0.3:10911")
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
