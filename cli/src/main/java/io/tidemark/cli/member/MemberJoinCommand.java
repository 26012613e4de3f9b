package io.tidemark.cli.member;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.StepAnswer;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code tidemark member join}. */
@Command(
        name = "join",
        description = {
            "Adds new nodes, and makes each a voter once it has caught up.",
            "This is 'member add' and 'member promote' for one node after the other. Start the nodes first. If interrupted, run it again to resume."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark member join n2=10.0.0.2:7912 n3=10.0.0.3:7912 --execute")
final class MemberJoinCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final MemberSteps steps = new MemberSteps();

    @Parameters(
            paramLabel = "NAME=HOST:PORT",
            arity = "1..*",
            converter = MemberArgument.Converter.class,
            description = "Each node's name and Raft address, as in its own settings.")
    private List<MemberArgument> members = List.of();

    MemberJoinCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        List<Servers.Question<StepAnswer>> changes = new ArrayList<>();
        Set<String> given = new HashSet<>();
        for (MemberArgument member : members) {
            for (String part : List.of("name " + member.name(), "address " + member.raft())) {
                if (!given.add(part)) {
                    throw new CommandFailedException(
                            ExitCode.USAGE,
                            "the " + part + " is given twice. Each node needs its own name and Raft address.");
                }
            }
            changes.add(connection -> connection.addMember(member.name(), member.raft()));
            changes.add(connection -> connection.promoteMember(member.name()));
        }
        return steps.takeInTurn(
                terminal,
                plan -> {
                    for (MemberArgument member : members) {
                        plan.join(member.name(), member.raft().toString());
                        plan.vote(member.name());
                    }
                },
                changes);
    }
}
