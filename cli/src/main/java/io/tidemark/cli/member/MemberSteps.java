package io.tidemark.cli.member;

import io.tidemark.cli.connect.SecondsConverter;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.ReasonOption;
import io.tidemark.client.BusyException;
import io.tidemark.client.NoPermissionException;
import io.tidemark.client.OutcomeUnknownException;
import io.tidemark.client.RefusedException;
import io.tidemark.client.StepAnswer;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.UnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Runs a membership change: prints the plan and, with {@code --execute}, requests one step at a time from the leader
 * until the change is done or rejected. Each request resumes from the cluster's current state, so a retry is always
 * safe after an interruption or an unknown outcome.
 */
final class MemberSteps {

    private static final Duration PAUSE = Duration.ofMillis(300);

    @Mixin
    private final Servers servers = new Servers();

    @Option(
            names = "--timeout",
            defaultValue = "120",
            paramLabel = "SECONDS",
            converter = SecondsConverter.class,
            description = "How long to wait for the change to finish (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ZERO;

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final ReasonOption reason = new ReasonOption();

    /** The last line printed, so that a slow step is reported only once. */
    private String told = "";

    /** The exit code on timeout, which depends on the last known result from the leader. */
    private int unfinished = ExitCode.UNAVAILABLE;

    /** Whether the leader may have changed something already. */
    private boolean begun;

    /** Prints the plan, executes it if requested, and returns the exit code. */
    int take(Terminal terminal, MemberPlan.Change change, Servers.Question<StepAnswer> step)
            throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        return takeInTurn(terminal, change, List.of(step));
    }

    /** As {@link #take}, for several changes. The timeout applies to each. */
    int takeInTurn(Terminal terminal, MemberPlan.Change change, List<Servers.Question<StepAnswer>> steps)
            throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        if (!MemberPlan.approves(terminal, servers, plans, change)) {
            return ExitCode.DONE;
        }
        for (Servers.Question<StepAnswer> step : steps) {
            finish(terminal, step);
        }
        plans.result().applied();
        return ExitCode.DONE;
    }

    private void finish(Terminal terminal, Servers.Question<StepAnswer> step)
            throws TidemarkException, CommandFailedException, InterruptedException {
        long start = System.nanoTime();
        while (!isDone(terminal, step)) {
            if (System.nanoTime() - start > timeout.toNanos()) {
                throw new CommandFailedException(
                        unfinished,
                        "not finished within " + timeout.toSeconds() + " s. Run the same command again to resume.");
            }
            Thread.sleep(PAUSE.toMillis());
        }
    }

    private boolean isDone(Terminal terminal, Servers.Question<StepAnswer> step)
            throws TidemarkException, CommandFailedException {
        try {
            StepAnswer response = servers.askLeader(connection -> step.ask(connection.withReason(reason.text())));
            tell(terminal, response.remark());
            begun = true;
            unfinished = ExitCode.FAILED;
            return response.done();
        } catch (OutcomeUnknownException e) {
            tell(terminal, Objects.toString(e.getMessage()));
            begun = true;
            unfinished = ExitCode.OUTCOME_UNKNOWN;
            return false;
        } catch (RefusedException | NoPermissionException e) {
            if (!begun) {
                throw e;
            }
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    e.getMessage() + ". Earlier steps may have been applied: see 'tidemark member list'.",
                    e);
        } catch (BusyException | UnavailableException | CommandFailedException e) {
            tell(terminal, Objects.toString(e.getMessage()));
            return false;
        }
    }

    private void tell(Terminal terminal, String line) {
        if (!line.equals(told)) {
            told = line;
            terminal.say(line);
        }
    }
}
