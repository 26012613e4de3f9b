package io.tidemark.cli.member;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.ReasonOption;
import io.tidemark.client.StepAnswer;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code tidemark leader transfer}. Never retried: the new leader would transfer leadership again. */
@Command(
        name = "transfer",
        description = "Transfers leadership to the given voter, or to any voter that responds.",
        footerHeading = "%nExample:%n",
        footer = "  tidemark leader transfer n2 --execute --server 10.0.0.1:7911")
final class LeaderTransferCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Parameters(arity = "0..1", paramLabel = "NODE", description = "The new leader.")
    private Optional<String> node = Optional.empty();

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final ReasonOption reason = new ReasonOption();

    LeaderTransferCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        if (MemberPlan.approves(terminal, servers, plans, plan -> plan.handOver(node))) {
            StepAnswer response = servers.askLeader(
                    connection -> connection.withReason(reason.text()).transferLeadership(node));
            terminal.say(response.remark().isEmpty() ? "The leader is transferring leadership." : response.remark());
            if (!response.done()) {
                return ExitCode.FAILED;
            }
            plans.result().applied();
        }
        return ExitCode.DONE;
    }
}
