package io.tidemark.cli.member;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code tidemark member add}. */
@Command(
        name = "add",
        description = {
            "Adds a new node as a learner.",
            "Start the node first, with an empty directory and with itself and a current member in its "
                    + "members setting. It then waits to be added. 'member promote' makes it a voter."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark member add n4=10.0.0.4:7912 --execute --server 10.0.0.1:7911")
final class MemberAddCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final MemberSteps steps = new MemberSteps();

    @Parameters(
            paramLabel = "NAME=HOST:PORT",
            converter = MemberArgument.Converter.class,
            description = "The node's name and Raft address, as in its own settings.")
    private MemberArgument member = MemberArgument.NONE;

    MemberAddCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        return steps.take(
                terminal,
                plan -> plan.join(member.name(), member.raft().toString()),
                connection -> connection.addMember(member.name(), member.raft()));
    }
}
