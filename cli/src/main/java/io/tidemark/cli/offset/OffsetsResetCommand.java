package io.tidemark.cli.offset;

import io.tidemark.cli.bookmark.SavedPositions;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.file.PositionFile;
import io.tidemark.cli.file.PositionFileReader;
import io.tidemark.cli.history.IncompleteOption;
import io.tidemark.cli.history.PastOffsets;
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
import io.tidemark.client.Bookmark;
import io.tidemark.client.ChangeAnswer;
import io.tidemark.client.GroupPosition;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.CommitOffsetsBody;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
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
                    + "it are rejected, so a running consumer cannot undo the reset. A broker that is attached through the broker"
                    + " plug-in gets the reset within a second. " + AffectedBrokers.CONSUMERS_FOLLOW
                    + " The consumers of other brokers need a restart."
                    + " Moves all queues of a topic, or only those in --queue; --all-topics covers all topics.",
            "--to-offset and --shift apply to the default broker, and the other targets to all brokers, unless --broker"
                    + " names one. --to-datetime, --by-duration, --to-earliest and --to-latest ask the brokers,"
                    + " which must be attached through the broker plug-in."
        },
        footerHeading = "%nExample:%n",
        footer = {
            "  tidemark offsets reset --group billing --topic orders --shift -1000 --execute",
            "  tidemark offsets reset --group billing --all-topics --as-of '90m ago'",
            "  tidemark offsets reset --group billing --topic orders --to-datetime 2026-12-01T14:00:00Z"
        })
final class OffsetsResetCommand implements Callable<Integer> {

    private static final int LEFT_NAMED_MAX = 5;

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

    @Mixin
    private final ReasonOption reason = new ReasonOption();

    @Mixin
    private final IncompleteOption incomplete = new IncompleteOption();

    @Mixin
    private final BrokerAccess brokerAccess = new BrokerAccess();

    OffsetsResetCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        requireChoice();
        try (TidemarkClient client = servers.client()) {
            Optional<PastOffsets> past = target.asOf().isEmpty()
                    ? Optional.empty()
                    : Optional.of(PastOffsets.read(
                            client,
                            names.onAnyBroker(servers, queues),
                            target.asOf().get()));
            // A position whose offset does not change must be held too.
            ChangePlan plan = ChangePlan.ofEvery(past.isPresent() ? movesToPast(client, past.get()) : moves(client));
            if (plan.isEmpty()) {
                throw new CommandFailedException(
                        ExitCode.NOT_FOUND,
                        "there is no such position. 'tidemark groups describe' lists a group's positions. To create positions, name them with --broker, --topic and --queue.");
            }
            if (plan.moves().size() > CommitOffsetsBody.POSITIONS_MAX) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "a reset moves at most " + CommitOffsetsBody.POSITIONS_MAX
                                + " positions at once. Choose fewer with --group, --topic or --broker.");
            }
            AffectedBrokers brokers = AffectedBrokers.read(client, plan);
            brokers.report(terminal, AffectedBrokers.Change.RESET);
            UndoAdvice undo = UndoAdvice.read(client, terminal, servers, plan);
            plans.show(terminal, plan, plan.moves());
            if (target.inQueue().isEmpty()) {
                QueueBounds.warn(client, terminal, brokers, plan);
            }
            String objection = incomplete.objection(
                    terminal, past.map(PastOffsets::shortfall).orElse(""));
            if (plans.admits(terminal, brokers.objection(), "Nothing")
                    && plans.admits(terminal, objection, "Nothing")
                    && plans.approves(terminal)) {
                ChangeAnswer answer = client.operation(reason.text()).reset(plan.wanted());
                terminal.say("Reset at revision " + answer.revision() + ".");
                brokers.reportHold(terminal);
                undo.print(answer.revision());
            }
        }
        return ExitCode.DONE;
    }

    private void requireChoice() {
        names.require(!allTopics || names.topic().isEmpty(), "--topic and --all-topics are mutually exclusive");
        names.require(target.toOffset().orElse(0L) >= 0, "--to-offset is negative, expected 0 or more");
        if (target.fromFile().isEmpty() && target.toBookmark().isEmpty()) {
            names.requiredGroup();
            names.require(names.topic().isPresent() || allTopics, "--topic or --all-topics is missing");
        }
        queues.requireTopic(names);
        allBrokers.requireOne(names);
    }

    private List<PlannedMove> moves(TidemarkClient client)
            throws TidemarkException, CommandFailedException, IOException {
        PresentOffsets present = new PresentOffsets(client, terminal);
        Optional<QueueTarget> inQueue = target.inQueue();
        if (inQueue.isPresent()) {
            return movesInQueues(client, present, inQueue.get());
        }
        if (target.toBookmark().isPresent()) {
            return movesToBookmark(client, present, target.toBookmark().get());
        }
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

    private List<PlannedMove> movesToPast(TidemarkClient client, PastOffsets past)
            throws TidemarkException, CommandFailedException {
        terminal.say("The targets are the last offsets recorded as of " + past.point() + ".");
        return movesToSaved(new PresentOffsets(client, terminal), names.onAnyBroker(servers, queues), past.positions());
    }

    private List<PlannedMove> movesToBookmark(TidemarkClient client, PresentOffsets present, String name)
            throws TidemarkException, CommandFailedException {
        Bookmark bookmark = SavedPositions.find(client, name, names.group());
        PositionChoice choice = names.onAnyBroker(servers, queues);
        List<Position> saved = SavedPositions.read(client, bookmark, choice);
        terminal.say("The targets are the offsets of " + bookmark.group().orElse("all groups")
                + " that were bookmarked at " + bookmark.time() + ".");
        return movesToSaved(
                present,
                new PositionChoice(
                        choice.group().or(bookmark::group), choice.topic(), choice.broker(), choice.queues()),
                saved);
    }

    /** Plans a return to earlier offsets. A position without an earlier offset is reported and left as it is. */
    private List<PlannedMove> movesToSaved(PresentOffsets present, PositionChoice choice, List<Position> saved)
            throws TidemarkException {
        Set<PositionKey> known = saved.stream().map(Position::key).collect(Collectors.toSet());
        List<PositionKey> left = present.chosen(choice).stream()
                .map(GroupPosition::key)
                .filter(key -> !known.contains(key))
                .toList();
        if (!left.isEmpty()) {
            terminal.say("Left out, because no offset is recorded for that point: "
                    + ChangePlan.count(left.size(), "position") + " (" + ChangePlan.names(left, LEFT_NAMED_MAX) + ").");
        }
        return present.movesTo(saved);
    }

    private List<PlannedMove> movesInQueues(TidemarkClient client, PresentOffsets present, QueueTarget inQueue)
            throws TidemarkException, CommandFailedException, IOException {
        PositionChoice choice = names.onAnyBroker(servers, queues);
        List<PositionKey> keys = namesEachQueue(choice)
                ? namedQueues(choice)
                : present.chosen(choice).stream().map(GroupPosition::key).toList();
        List<Position> wanted = inQueue.resolve(keys, client.listBrokers(), brokerAccess, servers, terminal);
        if (!wanted.isEmpty()) {
            terminal.say("The target is " + inQueue.meaning() + ".");
        }
        return present.movesTo(wanted);
    }

    private static boolean namesEachQueue(PositionChoice choice) {
        return !choice.queues().isEmpty() && choice.broker().isPresent();
    }

    /** Returns the queues in {@code --queue}, which may have no position yet. */
    private List<PositionKey> namedQueues(PositionChoice choice) {
        String broker = choice.broker().orElseThrow();
        return queues.queues().stream()
                .map(queue -> PositionKey.of(broker, names.requiredTopic(), names.requiredGroup(), queue))
                .toList();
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
        if (target.toOffset().isPresent() && namesEachQueue(choice)) {
            long offset = target.toOffset().get();
            return present.movesTo(namedQueues(choice).stream()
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
