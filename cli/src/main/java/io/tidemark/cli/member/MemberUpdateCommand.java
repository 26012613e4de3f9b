package io.tidemark.cli.member;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code tidemark member update}. */
@Command(
        name = "update",
        description = {
            "Changes the Raft address of a voter or learner.",
            "Start the node first, with its data and with the new address in its members setting. It keeps its data and its role. If interrupted, run it again to resume."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark member update n2=10.0.1.2:7912 --execute --server 10.0.0.1:7911")
final class MemberUpdateCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final MemberSteps steps = new MemberSteps();

    @Parameters(
            paramLabel = "NAME=HOST:PORT",
            converter = MemberArgument.Converter.class,
            description = "The node's name and new Raft address, as in its own settings.")
    private MemberArgument member = MemberArgument.NONE;

    MemberUpdateCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        return steps.take(
                terminal,
                plan -> plan.move(member.name(), member.raft().toString()),
                connection -> connection.updateMember(member.name(), member.raft()));
    }
}
