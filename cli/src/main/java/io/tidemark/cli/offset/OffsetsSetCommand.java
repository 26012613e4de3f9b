package io.tidemark.cli.offset;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.AffectedBrokers;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.PlannedMove;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.cli.plan.PresentOffsets;
import io.tidemark.cli.plan.QueueBounds;
import io.tidemark.cli.plan.ReasonOption;
import io.tidemark.cli.plan.UndoAdvice;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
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
            "The commit is atomic. It is an ordinary commit, so a running consumer overwrites it with "
                    + "its next one. To prevent that, use 'offsets reset', which holds the offset until a "
                    + "consumer reads it."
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
    private final ReasonOption reason = new ReasonOption();

    OffsetsSetCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        String group = names.requiredGroup();
        String topic = names.requiredTopic();
        names.require(!queues.queues().isEmpty(), "--queue is missing");
        String broker = names.namedBroker(servers).orElse("");
        List<Position> wanted = queues.queues().stream()
                .map(queue -> new Position(PositionKey.of(broker, topic, group, queue), offset))
                .toList();
        try (TidemarkClient client = servers.client()) {
            PresentOffsets present = new PresentOffsets(client, terminal);
            List<PlannedMove> moves = present.movesTo(wanted);
            if (names.broker().isEmpty()) {
                ShadowCheck.require(moves, present, servers, false);
                PositionChoice choice =
                        new PositionChoice(names.group(), names.topic(), Optional.of(broker), queues.queues());
                OtherBrokers.read(present, choice).report(terminal, OtherBrokers.CHOOSE);
            }
            ChangePlan plan = ChangePlan.of(moves);
            AffectedBrokers brokers = AffectedBrokers.read(client, plan);
            brokers.report(terminal, AffectedBrokers.Change.COMMIT);
            QueueBounds.warn(client, terminal, brokers, plan);
            UndoAdvice undo = UndoAdvice.read(client, terminal, servers, plan);
            if (plans.approves(terminal, plan, brokers)) {
                long revision = client.operation(reason.text()).set(plan.wanted());
                terminal.say("Committed at revision " + revision + ".");
                undo.print(revision);
            }
        }
        return ExitCode.DONE;
    }
}
