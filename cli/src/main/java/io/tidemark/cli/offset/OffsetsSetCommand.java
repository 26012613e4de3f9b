package io.tidemark.cli.offset;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.AffectedBrokers;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.GroupSuggestion;
import io.tidemark.cli.plan.OperationOptions;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.PresentOffsets;
import io.tidemark.cli.plan.QueueBounds;
import io.tidemark.cli.plan.ResetPickup;
import io.tidemark.cli.plan.UndoAdvice;
import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tidemark offsets set}. */
@Command(
        name = "set",
        description = {
            "Commits an offset for some queues of a topic.",
            "The commit is atomic. It holds the positions, and moves running consumers, as 'offsets reset' does.",
            "Without --broker, applies to the default broker, or else to the only broker that has a matching position,"
                    + " and is rejected if another broker has the topic."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark offsets set --group billing --topic orders --queue 0,1 --offset 1000 --execute")
final class OffsetsSetCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Mixin
    private final NameOptions names = new NameOptions();

    @Mixin
    private final QueueOption queues = new QueueOption();

    @Option(names = "--offset", required = true, paramLabel = "N", description = "The next message to read.")
    private long offset;

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final OperationOptions operations = new OperationOptions();

    OffsetsSetCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        String group = names.requiredGroup();
        String topic = names.requiredTopic();
        names.require(!queues.queues().isEmpty(), "--queue is missing");
        Optional<String> named = names.namedBroker(servers);
        List<Position> wanted = positions(named.orElse(""), topic, group);
        try (TidemarkClient client = servers.client()) {
            PresentOffsets present = new PresentOffsets(client, terminal);
            if (named.isEmpty()) {
                OtherBrokers others = OtherBrokers.read(present, names.onAnyBroker(servers, queues));
                // One offset cannot be right for the queues of several brokers, so ShadowCheck rejects that case.
                String broker = others.substitutes().size() > 1
                        ? ""
                        : others.follow(operations.explanations(terminal), OtherBrokers.CHOOSE)
                                .broker()
                                .orElseThrow();
                wanted = positions(broker, topic, group);
            }
            List<PlannedMove> moves = present.movesTo(wanted);
            if (named.isEmpty()) {
                ShadowCheck.require(moves, present, servers, false);
            }
            ChangePlan plan = ChangePlan.of(moves);
            Operation operation = operations.start(client);
            AffectedBrokers brokers = AffectedBrokers.read(
                    client, named.isEmpty() ? operation.onEveryBroker() : operation, AffectedBrokers.Change.SET, plan);
            brokers.report(terminal, operations.explanations(terminal));
            QueueBounds bounds = new QueueBounds(client, terminal, brokers, plan);
            bounds.report(operations.explanations(terminal));
            GroupSuggestion.offerForNew(client, terminal, plan, brokers);
            UndoAdvice undo = UndoAdvice.read(client, terminal, servers, plan);
            if (plans.approves(terminal, plan.within(bounds), brokers)) {
                long revision = operation.set(plan.wanted());
                plans.result().applied(revision);
                terminal.say("Committed at revision " + revision + ".");
                brokers.reportHold(terminal);
                undo.print(revision);
                plans.result().awaited(ResetPickup.await(client, terminal, servers, brokers, plan));
            }
        }
        return ExitCode.DONE;
    }

    private List<Position> positions(String broker, String topic, String group) {
        return queues.queues().stream()
                .map(queue -> new Position(PositionKey.of(broker, topic, group, queue), offset))
                .toList();
    }
}
