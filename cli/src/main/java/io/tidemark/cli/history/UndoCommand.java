package io.tidemark.cli.history;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.Progress;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.AffectedBrokers;
import io.tidemark.cli.plan.BatchedCommits;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.InvalidPositions;
import io.tidemark.cli.plan.OperationOptions;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.cli.plan.PresentOffsets;
import io.tidemark.cli.plan.QueueBounds;
import io.tidemark.cli.plan.ResetPickup;
import io.tidemark.cli.plan.UndoAdvice;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.client.reset.UndoPlan;
import io.tidemark.core.offset.PositionKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code tidemark undo}. */
@Command(
        name = "undo",
        description = {
            "Restores the offsets from before a set, reset, import, delete, clone or undo.",
            "A large change has several revisions, and any of them undoes all of it."
                    + " The plan shows which positions have moved since."
                    + " Restored positions are held, as after a reset, and positions that the change created are"
                    + " deleted. An undo can be undone too. 'tidemark offsets history' lists a group's revisions."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark undo 48211 --reason 'reset the wrong group' --execute")
public final class UndoCommand implements Callable<Integer> {

    private static final int MOVED_NAMED_MAX = 5;

    private final Terminal terminal;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private final Servers servers = new Servers();

    @Parameters(paramLabel = "REVISION", description = "The revision of the change.")
    private long revision;

    @Option(names = "--skip-moved", description = "Leave the positions that have moved since the change as they are.")
    private boolean skipMoved;

    @Option(
            names = {"-b", "--broker"},
            paramLabel = "BROKER",
            description =
                    "Undo the change only on this broker. mqadmin's change has a revision of its own for each broker.")
    private Optional<String> broker = Optional.empty();

    @Mixin
    private final InvalidPositions invalid = new InvalidPositions();

    @Mixin
    private final IncompleteOption incomplete = new IncompleteOption();

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final OperationOptions operations = new OperationOptions();

    public UndoCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        if (revision < 1) {
            throw new ParameterException(spec.commandLine(), "REVISION " + revision + ", expected 1 or more");
        }
        try (TidemarkClient client = servers.client()) {
            UndoPlan undo = new UndoPlan(revision, client.history().operation(revision));
            if (undo.obstacle().isPresent()) {
                throw new CommandFailedException(
                        undo.entries().isEmpty() ? ExitCode.NOT_FOUND : ExitCode.FAILED,
                        undo.obstacle().get());
            }
            describe(undo.entries());
            PositionChoice choice =
                    new PositionChoice(Optional.empty(), Optional.empty(), servers.brokerInPositions(broker), Set.of());
            List<PlannedMove> inverse = choice.isAll()
                    ? undo.inverse()
                    : undo.inverse().stream()
                            .filter(move -> choice.matches(move.key()))
                            .toList();
            if (inverse.isEmpty() && broker.isPresent()) {
                throw new CommandFailedException(
                        ExitCode.NOT_FOUND,
                        "revision " + revision + " has changed nothing on " + broker.get()
                                + ". 'tidemark offsets history' shows the revision of each broker's part. Nothing was changed.");
            }
            List<PlannedMove> moves = new PresentOffsets(client, terminal).fromPresent(inverse);
            Operation undoing = operations.start(client);
            Operation toCheck = undo.toCheck(broker.isPresent() ? undoing : undoing.onEveryBroker());
            Terminal explanations = operations.explanations(terminal);
            ChangePlan whole = ChangePlan.of(moves.stream()
                    .filter(move -> !skipMoved || !undo.movedSince(move))
                    .toList());
            ChangePlan plan = whole.keeping(invalid.filter(whole.moves(), toCheck, HistoryEvent.Kind.UNDO, terminal));
            AffectedBrokers brokers = AffectedBrokers.read(client, toCheck, AffectedBrokers.Change.UNDO, plan);
            brokers.report(terminal, explanations);
            QueueBounds bounds = new QueueBounds(client, terminal, brokers, plan);
            plans.show(
                    terminal,
                    plan.within(bounds).asUndo(),
                    plan.moves(),
                    List.of(
                            new PlanOptions.Column("written", undo::written),
                            new PlanOptions.Column("movedSince", undo::movedSince)));
            if (plan.moves().stream().anyMatch(move -> revertsSkip(move, undo.written(move)))) {
                explanations.say(
                        "The repeats include any messages that the undone change skipped, which the group has not read yet.");
            }
            reportMoved(
                    skipMoved ? terminal : explanations,
                    plan,
                    moves.stream()
                            .filter(undo::movedSince)
                            .map(PlannedMove::key)
                            .toList());
            bounds.report(explanations);
            PlanOptions.requireNo(InvalidPositions.objection(brokers, plan), "Nothing");
            PlanOptions.requireNo(
                    incomplete.objection(terminal, undo.shortfall().orElse("")), "Nothing");
            if (!plan.isEmpty() && plans.approves(terminal)) {
                restore(client, undoing, undo, plan, brokers);
            }
        }
        return ExitCode.DONE;
    }

    private static boolean revertsSkip(PlannedMove move, @Nullable Long written) {
        Long before = move.to();
        return move.isBackwards() && written != null && before != null && written > before;
    }

    private void describe(List<HistoryEvent> entries) {
        HistoryEvent first = entries.get(0);
        long last = entries.get(entries.size() - 1).revision();
        terminal.say("Undoing the " + EventRows.kind(first) + " at "
                + (entries.size() == 1
                        ? "revision " + last
                        : "revisions " + first.revision() + " to " + last + " (" + entries.size() + " batches)")
                + ", made " + first.time()
                + (first.account().isEmpty() ? "" : " by " + new FreeText(first.account()))
                + (first.address().isEmpty() ? "" : " from " + new FreeText(first.address()))
                + (first.reason().isEmpty() ? "." : ". Its reason: " + new FreeText(first.reason())));
    }

    private void reportMoved(Terminal screen, ChangePlan plan, List<PositionKey> moved) {
        if (!moved.isEmpty()) {
            screen.say("Moved since that change: " + ChangePlan.count(moved.size(), "position") + " ("
                    + ChangePlan.names(moved, MOVED_NAMED_MAX) + "). "
                    + (skipMoved
                            ? "The plan leaves them out."
                            : "The undo overwrites them, unless you add --skip-moved."));
        } else if (!plan.isEmpty()) {
            screen.say("No position in the plan has moved since that change.");
        }
    }

    private void restore(
            TidemarkClient client, Operation operation, UndoPlan undo, ChangePlan plan, AffectedBrokers brokers)
            throws TidemarkException, CommandFailedException {
        UndoAdvice advice = UndoAdvice.read(client, terminal, servers, plan);
        List<PlannedMove> moves = plan.moves();
        List<PlannedMove> done = new ArrayList<>();
        AtomicLong revisions = new AtomicLong();
        try (Progress progress = new Progress(terminal, "restoring", moves.size())) {
            undo.restore(operation, moves, (batch, at) -> {
                plans.result().applied(batch.stream().map(PlannedMove::key), at);
                done.addAll(batch);
                revisions.set(at);
                progress.advance(batch.size());
                advice.changed(batch.get(0).key(), batch.size());
            });
        } catch (TidemarkException e) {
            if (done.isEmpty()) {
                throw e;
            }
            advice.print(revisions.get());
            throw BatchedCommits.partialFailure(done.size(), moves.size(), e);
        }
        long last = revisions.get();
        terminal.say("Restored " + ChangePlan.count(done.size(), "position") + " at revision " + last + ".");
        if (moves.stream().anyMatch(move -> move.to() != null)) {
            brokers.reportHold(terminal);
        }
        advice.print(last);
        plans.result().awaited(ResetPickup.await(client, terminal, servers, brokers, plan));
    }
}
