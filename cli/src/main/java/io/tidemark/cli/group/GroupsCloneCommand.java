package io.tidemark.cli.group;

import static java.util.stream.Collectors.toMap;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.AffectedBrokers;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.GroupSuggestion;
import io.tidemark.cli.plan.OperationOptions;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.cli.plan.PresentOffsets;
import io.tidemark.cli.plan.ResetPickup;
import io.tidemark.cli.plan.UndoAdvice;
import io.tidemark.client.ChangeAnswer;
import io.tidemark.client.GroupClone;
import io.tidemark.client.GroupPosition;
import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.text.Words;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code tidemark groups clone}. */
@Command(
        name = "clone",
        description = {
            "Copies one group's offsets to another group.",
            "The copy is atomic. In each cloned topic, TO ends up with exactly the offsets of FROM. "
                    + "Retry and dead-letter topics are skipped. The leader copies the offsets as they are at "
                    + "that moment, so they may be newer than the plan if FROM is still consuming."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark groups clone billing billing-canary --topic orders --execute")
final class GroupsCloneCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private final Servers servers = new Servers();

    @Parameters(index = "0", paramLabel = "FROM", description = "The source group.")
    private String source = "";

    @Parameters(
            index = "1",
            paramLabel = "TO",
            description = "The destination group. On a broker with the plug-in, this group must already exist.")
    private String destination = "";

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "TOPIC",
            description = "Copy only this topic.")
    private Optional<String> topic = Optional.empty();

    @Option(
            names = {"-b", "--broker"},
            paramLabel = "BROKER",
            description = "Copy only this broker's queues. Default: all brokers.")
    private Optional<String> broker = Optional.empty();

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final OperationOptions operations = new OperationOptions();

    GroupsCloneCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        if (source.equals(destination)) {
            throw new ParameterException(spec.commandLine(), "FROM and TO are the same group");
        }
        try (TidemarkClient client = servers.client()) {
            PresentOffsets present = new PresentOffsets(client, terminal);
            Optional<String> chosenBroker = servers.brokerInPositions(broker);
            PositionChoice ofSource = new PositionChoice(Optional.of(source), topic, chosenBroker, Set.of());
            CloneMoves moves = new CloneMoves(present.chosen(ofSource), destination);
            if (moves.isEmpty()) {
                GroupSuggestion.offer(client, terminal, source, Optional.empty());
                throw new CommandFailedException(
                        ExitCode.NOT_FOUND,
                        "there is nothing to clone: " + source
                                + " has no such position. 'tidemark groups describe' lists its positions.");
            }
            List<PlannedMove> copied =
                    moves.from(client.describeGroup(destination).positions());
            ChangePlan plan = ChangePlan.of(copied);
            // A clone also replaces the rows whose offsets are equal already.
            ChangePlan replaced = plan.isEmpty() ? plan : ChangePlan.ofEvery(copied);
            Operation operation = operations.start(client).onItsBrokers();
            AffectedBrokers brokers = AffectedBrokers.read(
                    client,
                    ofSource.toCheck(operation.cloning(source), broker.isPresent()),
                    AffectedBrokers.Change.CLONE,
                    replaced);
            brokers.report(terminal, operations.explanations(terminal));
            UndoAdvice undo = UndoAdvice.read(client, terminal, servers, plan);
            if (plans.approves(terminal, plan, brokers)) {
                ChangeAnswer response = operation.cloneGroup(
                        new GroupClone(source, destination, topic, chosenBroker, broker.isEmpty()));
                plans.result().applied(response.revision());
                terminal.say("Set " + ChangePlan.count(response.changed(), "position") + " at revision "
                        + response.revision() + ".");
                undo.print(response.revision());
                reportStored(plan, client.describeGroup(destination).positions());
                plans.result().awaited(ResetPickup.await(client, terminal, servers, brokers, replaced));
            }
        }
        return ExitCode.DONE;
    }

    /** The leader copies the offsets as they are when it applies the clone, so a running source has moved on since the plan. */
    private void reportStored(ChangePlan plan, List<GroupPosition> positions) throws IOException {
        Map<PositionKey, Long> stored = positions.stream().collect(toMap(GroupPosition::key, GroupPosition::offset));
        List<PlannedMove> made = plan.moves().stream()
                .map(move -> new PlannedMove(move.key(), move.from(), stored.get(move.key())))
                .toList();
        List<String> later = plan.moves().stream()
                .filter(move -> stored.containsKey(move.key()) && !Objects.equals(move.to(), stored.get(move.key())))
                .map(move -> ChangePlan.name(move.key()) + " is at " + stored.get(move.key()))
                .toList();
        if (!later.isEmpty()) {
            plans.correct(terminal, made);
            terminal.say("Consumers have moved on since the plan: " + Words.some(later) + ".");
        }
    }
}
