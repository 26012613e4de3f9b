package io.tidemark.cli.plan;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.exit.FailureReport;
import io.tidemark.cli.output.Progress;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.BrokerStatus;
import io.tidemark.client.ChangeAnswer;
import io.tidemark.client.OffsetSelection;
import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Deletes positions by group or topic. The plan shows the current matches; the leader deletes those that match when it
 * applies the request.
 */
public final class Deletion {

    private final TidemarkClient client;
    private final Terminal terminal;
    private final Servers servers;
    private final PlanOptions plans;

    public Deletion(TidemarkClient client, Terminal terminal, Servers servers, PlanOptions plans) {
        this.plans = plans;
        this.servers = servers;
        this.client = client;
        this.terminal = terminal;
    }

    /**
     * Prints the matching positions, and deletes them if {@code --execute} was given.
     *
     * @param evenIfEmpty whether to send the request although no position matches, which removes a whole group's claims
     */
    public void carryOut(
            OffsetSelection selection, boolean namesBroker, OperationOptions operations, boolean evenIfEmpty)
            throws TidemarkException, CommandFailedException, IOException {
        Optional<String> broker = selection.allBrokers() ? Optional.empty() : selection.broker();
        PositionChoice choice = new PositionChoice(selection.group(), selection.topic(), broker, Set.of());
        ChangePlan plan = plan(choice);
        Operation operation = operations.start(client).onItsBrokers();
        AffectedBrokers brokers = AffectedBrokers.read(
                client, choice.toCheck(operation, namesBroker), AffectedBrokers.Change.DELETE, plan);
        brokers.report(terminal, operations.explanations(terminal));
        UndoAdvice undo = UndoAdvice.read(client, terminal, servers, plan);
        if (plan.isEmpty() && selection.group().isPresent()) {
            GroupSuggestion.offer(client, terminal, selection.group().get(), selection.topic());
        }
        if (plan.isEmpty() && !evenIfEmpty) {
            throw new CommandFailedException(
                    ExitCode.NOT_FOUND,
                    "there is no such position, so nothing was deleted. 'tidemark groups list' shows the groups, and"
                            + " 'tidemark groups describe' a group's topics and brokers.");
        }
        boolean onlyClaims = plan.isEmpty();
        if (onlyClaims) {
            terminal.say("The group has no positions. The deletion removes its claims, if it has any.");
        }
        if (onlyClaims ? plans.approves(terminal) : plans.approves(terminal, plan, brokers)) {
            ChangeAnswer response = operation.delete(selection);
            plans.result().applied(response.revision());
            terminal.say("Deleted " + ChangePlan.count(response.changed(), "position") + " at revision "
                    + response.revision() + ".");
            undo.print(response.revision());
        }
    }

    /** Prints the positions of several groups, and deletes them as one operation if {@code --execute} was given. */
    public void carryOut(Set<String> groups, OperationOptions operations)
            throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        ChangePlan plan = plan(new PositionChoice(
                Optional.empty(), Optional.empty(), Optional.empty(), Set.of(), Optional.of(groups)));
        Operation operation = operations.start(client).onItsBrokers();
        AffectedBrokers brokers =
                AffectedBrokers.read(client, operation.onEveryBrokerOfItsGroups(), AffectedBrokers.Change.DELETE, plan);
        brokers.report(terminal, operations.explanations(terminal));
        UndoAdvice undo = UndoAdvice.read(client, terminal, servers, plan);
        terminal.say("Selected " + ChangePlan.count(groups.size(), "group") + ".");
        if (plans.approves(terminal, plan, brokers)) {
            deleteGroups(plan, OffsetSelection::onAllBrokers, brokers.attachedNames(), operation, undo);
        }
    }

    /** Plans the deletion of the positions that match now. */
    public ChangePlan plan(PositionChoice choice) throws TidemarkException {
        return ChangePlan.of(new PresentOffsets(client, terminal)
                .chosen(choice).stream()
                        .map(position -> PlannedMove.deleting(new Position(position.key(), position.offset())))
                        .toList());
    }

    /**
     * Deletes a plan's groups on one broker, as one operation. A request cannot select a whole broker, so each group takes
     * one.
     *
     * @param broker the name in position keys
     */
    public void deleteGroups(ChangePlan plan, String broker, ReasonOption reason, UndoAdvice undo)
            throws CommandFailedException, InterruptedException {
        deleteGroups(plan, group -> group.onBroker(broker), Set.of(), client.operation(reason.text()), undo);
    }

    /** @param attached the brokers that must keep up with the deletions */
    private void deleteGroups(
            ChangePlan plan,
            UnaryOperator<OffsetSelection> scope,
            Set<String> attached,
            Operation operation,
            UndoAdvice undo)
            throws CommandFailedException, InterruptedException {
        Map<String, List<PositionKey>> byGroup = plan.moves().stream()
                .map(PlannedMove::key)
                .collect(Collectors.groupingBy(key -> RowKey.group(key.row()), TreeMap::new, Collectors.toList()));
        long deleted = 0;

        long awaited = 0;
        long revision = 0;
        try (Progress progress = new Progress(terminal, "deleting", plan.moves().size())) {
            for (Map.Entry<String, List<PositionKey>> group : byGroup.entrySet()) {
                if (!attached.isEmpty() && deleted - awaited >= BrokerBacklog.BATCH_POSITIONS_MAX) {
                    awaitBrokers(attached);
                    awaited = deleted;
                }
                ChangeAnswer response = operation.delete(scope.apply(OffsetSelection.ofGroup(group.getKey())));
                plans.result().applied(group.getValue().stream(), response.revision());
                undo.changed(group.getValue().get(0), response.changed());
                deleted += response.changed();
                revision = response.changed() > 0 ? response.revision() : revision;
                progress.advance(response.changed());
            }
        } catch (TidemarkException e) {
            throw new CommandFailedException(
                    FailureReport.exitCode(e) == ExitCode.OUTCOME_UNKNOWN ? ExitCode.OUTCOME_UNKNOWN : ExitCode.FAILED,
                    String.format(
                            Locale.ROOT,
                            "%,d of %,d positions were deleted before a failure: %s. Run the same command again to delete the rest.",
                            deleted,
                            plan.moves().size(),
                            e.getMessage()),
                    e);
        } finally {
            if (deleted > 0) {
                terminal.say("Deleted " + ChangePlan.count(deleted, "position") + ", the last of them at revision "
                        + revision + ".");
                undo.print(revision);
            }
        }
    }

    private void awaitBrokers(Set<String> names)
            throws TidemarkException, CommandFailedException, InterruptedException {
        Optional<BrokerStatus> behind = BrokerBacklog.awaitSpace(client, names, BrokerBacklog.TIMEOUT);
        if (behind.isPresent()) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    "broker " + behind.get().name() + " has not confirmed the deletions for "
                            + BrokerBacklog.TIMEOUT.toSeconds()
                            + " s. Check its plug-in's log, then run the same command again to delete the rest.");
        }
    }
}
