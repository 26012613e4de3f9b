package io.tidemark.cli.member;

import io.tidemark.cli.connect.SecondsConverter;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.client.BusyException;
import io.tidemark.client.NoPermissionException;
import io.tidemark.client.OutcomeUnknownException;
import io.tidemark.client.RefusedException;
import io.tidemark.client.StepAnswer;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.UnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * A change of the members: shows how it would leave them, and when it is told to asks the leader for one step after the other
 * until it is done or refused. Each request goes on where the cluster stands, so that asking after an interruption, or after
 * an outcome that is not known, is always right.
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
            description = "How long to go on asking (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ZERO;

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    /** The last line that was said, so that a step which takes long is told once. */
    private String told = "";

    /** How the command ends when its time is up: by what the leader was last known to have done. */
    private int unfinished = ExitCode.UNAVAILABLE;

    /** Whether the leader may have changed something already. */
    private boolean begun;

    /** Shows the plan, and asks until it is done if that is wanted; the exit code. */
    int take(Terminal terminal, Consumer<MemberPlan> change, Servers.Question<StepAnswer> step)
            throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        if (!MemberPlan.approves(terminal, servers, plans, change)) {
            return ExitCode.DONE;
        }
        long start = System.nanoTime();
        while (!isDone(terminal, step)) {
            if (System.nanoTime() - start > timeout.toNanos()) {
                throw new CommandFailedException(
                        unfinished,
                        "not finished within " + timeout.toSeconds() + " s. Run the same command again to go on.");
            }
            Thread.sleep(PAUSE.toMillis());
        }
        return ExitCode.DONE;
    }

    private boolean isDone(Terminal terminal, Servers.Question<StepAnswer> step)
            throws TidemarkException, CommandFailedException {
        try {
            StepAnswer answer = servers.askLeader(step);
            tell(terminal, answer.remark());
            begun = true;
            unfinished = ExitCode.FAILED;
            return answer.done();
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
                    e.getMessage() + ". Earlier steps may have been taken: see 'tidemark member list'.",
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
