package io.tidemark.cli.offset;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.file.PositionFile;
import io.tidemark.cli.file.PositionFileReader;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.AffectedBrokers;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.PlannedMove;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.cli.plan.PresentOffsets;
import io.tidemark.client.ChangeAnswer;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.CommitOffsetsBody;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tidemark offsets reset}. */
@Command(
        name = "reset",
        description = {
            "Moves a group's positions and holds them there.",
            "The reset is atomic. A position is held until a consumer reads it: until then, commits to "
                    + "it are rejected, so a running consumer cannot undo the reset. A broker with the broker plug-in applies the"
                    + " reset to its running consumers within a second; other consumers need a restart."
                    + " Moves all queues of a topic, or only those in --queue; --all-topics covers all topics."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark offsets reset --group billing --topic orders --shift -1000 --execute")
final class OffsetsResetCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Mixin
    private final NameOptions names = new NameOptions();

    @Mixin
    private final QueueOption queues = new QueueOption();

    @Mixin
    private final AllBrokersOption allBrokers = new AllBrokersOption();

    @Option(names = "--all-topics", description = "All topics of the group.")
    private boolean allTopics;

    @ArgGroup(multiplicity = "1", exclusive = true)
    private ResetTarget target = new ResetTarget();

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    OffsetsResetCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        requireChoice();
        try (TidemarkClient client = servers.client()) {
            // A position whose offset does not change must be held too.
            ChangePlan plan = ChangePlan.ofEvery(moves(new PresentOffsets(client, terminal)));
            if (plan.isEmpty()) {
                throw new CommandFailedException(
                        ExitCode.NOT_FOUND,
                        "there is no such position. 'tidemark groups describe' lists a group's positions.");
            }
            if (plan.moves().size() > CommitOffsetsBody.POSITIONS_MAX) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "a reset moves at most " + CommitOffsetsBody.POSITIONS_MAX
                                + " positions at once. Choose fewer with --group, --topic or --broker.");
            }
            AffectedBrokers brokers = AffectedBrokers.read(client, plan);
            brokers.report(terminal, AffectedBrokers.Change.RESET);
            if (plans.approves(terminal, plan)) {
                ChangeAnswer answer = client.reset(plan.wanted());
                terminal.say("Reset at revision " + answer.revision() + ".");
                brokers.reportHold(terminal);
            }
        }
        return ExitCode.DONE;
    }

    private void requireChoice() {
        names.require(!allTopics || names.topic().isEmpty(), "--topic and --all-topics are mutually exclusive");
        names.require(target.toOffset().orElse(0L) >= 0, "--to-offset is negative, expected 0 or more");
        if (target.fromFile().isEmpty()) {
            names.requiredGroup();
            names.require(names.topic().isPresent() || allTopics, "--topic or --all-topics is missing");
        }
        queues.requireTopic(names);
        allBrokers.requireOne(names);
    }

    private List<PlannedMove> moves(PresentOffsets present)
            throws TidemarkException, CommandFailedException, IOException {
        if (target.fromFile().isPresent()) {
            return movesToFile(present, target.fromFile().get());
        }
        PositionChoice choice = choiceOf(allBrokers.chosen(names, servers));
        List<PlannedMove> moves = movesToTarget(present, choice);
        if (allBrokers.isDefaulted(names)) {
            ShadowCheck.require(moves, present, servers, true);
            OtherBrokers.read(present, choice).report(terminal, OtherBrokers.INCLUDE);
        }
        return moves;
    }

    private List<PlannedMove> movesToFile(PresentOffsets present, Path path)
            throws TidemarkException, CommandFailedException, IOException {
        // Without --broker, the file's positions on all brokers are selected.
        PositionChoice choice = choiceOf(names.namedBroker(servers));
        PositionFile file = read(path);
        List<PlannedMove> moves = present.movesTo(file.positions().stream()
                .filter(position -> choice.matches(position.key()))
                .toList());
        if (!file.namesBrokers() && names.broker().isEmpty()) {
            ShadowCheck.require(moves, present, servers, true);
            terminal.say(path + " names no brokers, so it applies to the default broker only."
                    + " Use --broker NAME for another broker.");
        }
        return moves;
    }

    private List<PlannedMove> movesToTarget(PresentOffsets present, PositionChoice choice) throws TidemarkException {
        if (target.toOffset().isPresent()
                && !queues.queues().isEmpty()
                && choice.broker().isPresent()) {
            // Queues listed in --queue may have no position yet.
            String broker = choice.broker().get();
            long offset = target.toOffset().get();
            return present.movesTo(queues.queues().stream()
                    .map(queue -> PositionKey.of(broker, names.requiredTopic(), names.requiredGroup(), queue))
                    .map(key -> new Position(key, offset))
                    .toList());
        }
        return present.chosen(choice).stream()
                .map(position -> new PlannedMove(position.key(), position.offset(), target.from(position.offset())))
                .toList();
    }

    private PositionChoice choiceOf(Optional<String> broker) {
        return new PositionChoice(names.group(), names.topic(), broker, queues.queues());
    }

    /** Reads the file. If it names no brokers, {@code --broker} assigns one; otherwise it selects among them. */
    private PositionFile read(Path path) throws TidemarkException, IOException, CommandFailedException {
        PositionFile file = new PositionFileReader(servers.defaultBroker())
                .readForSelection(path, names.broker().orElse(""));
        file.messages(path).forEach(terminal::say);
        if (file.refused().count() > 0) {
            throw new CommandFailedException(ExitCode.FAILED, path + " has invalid entries. Nothing was changed.");
        }
        return file;
    }
}
