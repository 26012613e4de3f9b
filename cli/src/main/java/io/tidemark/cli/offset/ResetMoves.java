package io.tidemark.cli.offset;

import io.tidemark.cli.bookmark.SavedPositions;
import io.tidemark.cli.connect.BrokerAccess;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.file.PositionFile;
import io.tidemark.cli.file.PositionFileReader;
import io.tidemark.cli.history.PastOffsets;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.cli.plan.PresentOffsets;
import io.tidemark.client.Bookmark;
import io.tidemark.client.GroupPosition;
import io.tidemark.client.HistoryEvent.Kind;
import io.tidemark.client.Objection;
import io.tidemark.client.Operation;
import io.tidemark.client.PositionLag;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.PlanCheck;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Turns a reset's target into the moves of the selected positions, and reports what it leaves out. */
final class ResetMoves {

    private static final int LEFT_NAMED_MAX = 5;

    private final TidemarkClient client;
    private final Terminal terminal;
    private final Servers servers;
    private final NameOptions names;
    private final QueueOption queues;
    private final PresentOffsets present;
    private final Terminal explanations;

    /** The operation with which to check the moves. It learns the time of offsets from the past. */
    private Operation toCheck;

    ResetMoves(
            TidemarkClient client,
            Terminal terminal,
            Servers servers,
            NameOptions names,
            QueueOption queues,
            Operation operation,
            Terminal explanations) {
        this.explanations = explanations;
        this.toCheck = operation;
        this.client = client;
        this.terminal = terminal;
        this.servers = servers;
        this.names = names;
        this.queues = queues;
        this.present = new PresentOffsets(client, terminal);
    }

    /** Returns the operation with which to check the moves that were planned. A file names its positions, so it need not reach other brokers. */
    Operation toCheck(ResetTarget target) {
        return choiceOf(Optional.empty())
                .toCheck(
                        toCheck, names.broker().isPresent() || target.fromFile().isPresent());
    }

    /** Plans any target but {@code --as-of}. */
    List<PlannedMove> to(ResetTarget target, AllBrokersOption allBrokers, BrokerAccess access, boolean wholeFile)
            throws TidemarkException, CommandFailedException, IOException {
        if (target.inQueue().isPresent()) {
            return withoutRetries(inQueues(target, access), move -> target.isLatest() && move.changes());
        }
        if (target.toBookmark().isPresent()) {
            return toBookmark(target.toBookmark().get());
        }
        if (target.fromFile().isPresent()) {
            return toFile(target.fromFile().get(), wholeFile);
        }
        PositionChoice choice = choiceOf(allBrokers.chosen(names, servers));
        boolean isDefaulted = allBrokers.isDefaulted(names);
        List<PlannedMove> moves = withoutRetries(
                toNumber(
                        target,
                        isDefaulted
                                ? OtherBrokers.read(present, choice).follow(explanations, OtherBrokers.INCLUDE)
                                : choice),
                any -> false);
        if (isDefaulted) {
            ShadowCheck.require(moves, present, servers, true);
        }
        return moves;
    }

    /**
     * Leaves out the retry and dead-letter topics, unless {@code --topic} names one. A replay delivers the originals of their messages, so
     * moving them back would deliver those messages again, and moving them forward would drop failed messages.
     *
     * @param isKept selects the moves of those topics that are meant all the same
     */
    private List<PlannedMove> withoutRetries(List<PlannedMove> moves, Predicate<PlannedMove> isKept) {
        List<PlannedMove> kept = moves.stream()
                .filter(move -> isNamed(move.key()) || isKept.test(move))
                .toList();
        if (kept.size() < moves.size()) {
            explanations.say("Retry and dead-letter topics keep their offsets. To move one, name it with --topic.");
        }
        return kept;
    }

    private boolean isNamed(PositionKey key) {
        return names.topic().isPresent() || !RowKey.isOfRetries(key.row());
    }

    List<PlannedMove> toPast(PastOffsets past) throws TidemarkException, CommandFailedException {
        explanations.say("The targets are the last offsets recorded as of " + past.point() + ".");
        return toSaved(names.onAnyBroker(servers, queues), past.positions(), past.time());
    }

    private List<PlannedMove> toBookmark(String name) throws TidemarkException, CommandFailedException {
        Bookmark bookmark = SavedPositions.find(client, name, names.group());
        PositionChoice choice = names.onAnyBroker(servers, queues);
        List<Position> saved = SavedPositions.read(client, bookmark, choice);
        explanations.say("The targets are the offsets of " + bookmark.group().orElse("all groups")
                + " that were bookmarked at " + bookmark.time() + ".");
        return toSaved(
                new PositionChoice(
                        choice.group().or(bookmark::group),
                        choice.topic(),
                        choice.broker(),
                        choice.queues(),
                        choice.among()),
                saved,
                Optional.of(bookmark.time()));
    }

    /** Plans a return to earlier offsets. A position without an earlier offset is reported and left as it is. */
    private List<PlannedMove> toSaved(PositionChoice choice, List<Position> saved, Optional<Instant> time)
            throws TidemarkException {
        toCheck = time.map(toCheck::withOffsetsAsOf).orElse(toCheck);
        Set<PositionKey> known = saved.stream().map(Position::key).collect(Collectors.toSet());
        List<PositionKey> left = present.chosen(choice).stream()
                .map(GroupPosition::key)
                .filter(key -> !known.contains(key) && isNamed(key))
                .toList();
        if (!left.isEmpty()) {
            terminal.say("Left out, because no offset is recorded for that point: "
                    + ChangePlan.count(left.size(), "position") + " (" + ChangePlan.names(left, LEFT_NAMED_MAX) + ").");
        }
        // A group without an offset in its retry topic would get all old retries again.
        return withoutRetries(present.movesTo(saved), PlannedMove::isNew);
    }

    private List<PlannedMove> inQueues(ResetTarget target, BrokerAccess access)
            throws TidemarkException, CommandFailedException, IOException {
        QueueTarget inQueue = target.inQueue().orElseThrow();
        PositionChoice choice = names.onAnyBroker(servers, queues);
        // The group's other queues show which brokers have the topic.
        List<PositionKey> keys = namesEachQueue(choice)
                ? namedQueues(choice)
                : present.chosen(names.on(choice.broker(), Set.of())).stream()
                        .map(GroupPosition::key)
                        .filter(key -> target.isLatest() || isNamed(key))
                        .toList();
        QueueLookup lookup = new QueueLookup(inQueue, client.listBrokers(), access, servers, terminal, explanations);
        if (!lookup.knowsBrokersOf(keys)) {
            // No target can be looked up there, but the nodes know why, and how to change the other brokers.
            List<PlannedMove> anywhere =
                    keys.stream().map(key -> new PlannedMove(key, null, 0L)).toList();
            PlanOptions.requireNo(
                    PlanCheck.objection(toCheck(target), Kind.RESET, anywhere)
                            .map(Objection::reason)
                            .orElse(""),
                    "Nothing");
        }
        List<Position> wanted =
                keys.isEmpty() && choice.topic().isPresent() && choice.group().isPresent()
                        ? lookup.resolveFirst(choice)
                        : lookup.resolve(keys, choice);
        if (!wanted.isEmpty()) {
            explanations.say("The target is " + inQueue.meaning() + ".");
        }
        return present.movesTo(wanted);
    }

    private static boolean namesEachQueue(PositionChoice choice) {
        return choice.group().isPresent()
                && !choice.queues().isEmpty()
                && choice.broker().isPresent();
    }

    /** Returns the queues in {@code --queue}, which may have no position yet. */
    private List<PositionKey> namedQueues(PositionChoice choice) {
        String broker = choice.broker().orElseThrow();
        return queues.queues().stream()
                .map(queue -> PositionKey.of(broker, names.requiredTopic(), names.requiredGroup(), queue))
                .toList();
    }

    private List<PlannedMove> toFile(Path path, boolean wholeFile)
            throws TidemarkException, CommandFailedException, IOException {
        // Without --broker, the file's positions on all brokers are selected.
        PositionChoice choice = choiceOf(names.namedBroker(servers));
        PositionFile file = read(path);
        List<Position> selected = file.positions().stream()
                .filter(position -> choice.matches(position.key()))
                .toList();
        toCheck = file.toCheck(toCheck);
        List<PlannedMove> moves = new FileSelection(file, client, terminal).movesAmong(selected, wholeFile);
        if (!file.namesBrokers() && names.broker().isEmpty()) {
            ShadowCheck.require(moves, present, servers, true);
            terminal.say(path + " names no brokers, so it applies to the default broker only."
                    + " Use --broker NAME for another broker.");
        }
        return moves;
    }

    private List<PlannedMove> toNumber(ResetTarget target, PositionChoice choice) throws TidemarkException {
        if (target.toOffset().isPresent() && namesEachQueue(choice)) {
            long offset = target.toOffset().get();
            return present.movesTo(namedQueues(choice).stream()
                    .map(key -> new Position(key, offset))
                    .toList());
        }
        List<PlannedMove> moves = new ArrayList<>();
        for (GroupPosition position : present.chosen(choice)) {
            moves.add(new PlannedMove(position.key(), position.offset(), target.from(position.offset())));
        }
        List<PositionKey> gained =
                moves.isEmpty() || choice.group().isEmpty() ? List.of() : queuesWithoutPosition(choice);
        if (target.toOffset().isPresent()) {
            gained.forEach(key ->
                    moves.add(new PlannedMove(key, null, target.toOffset().get())));
        } else if (!gained.isEmpty()) {
            terminal.say("Left out, because the group has no position to shift: "
                    + ChangePlan.count(gained.size(), "queue") + " (" + ChangePlan.names(gained, LEFT_NAMED_MAX)
                    + "). --to-datetime and --to-offset cover them.");
        }
        return moves;
    }

    /** Returns the queues with messages that a topic has gained, going by the attached brokers' reports. */
    private List<PositionKey> queuesWithoutPosition(PositionChoice choice) throws TidemarkException {
        if (client.listBrokers().brokers().isEmpty()) {
            return List.of();
        }
        try {
            return client.lag().group(names.requiredGroup()).stream()
                    .flatMap(group -> group.queuesWithoutOffset().stream())
                    .map(PositionLag::key)
                    .filter(choice::matches)
                    .toList();
        } catch (TidemarkException e) {
            terminal.say("Could not check for queues without a position: " + e.getMessage());
            return List.of();
        }
    }

    private PositionChoice choiceOf(Optional<String> broker) {
        return names.on(broker, queues.queues());
    }

    /** Reads the file. If it names no brokers, {@code --broker} assigns one; otherwise it selects among them. */
    private PositionFile read(Path path) throws TidemarkException, IOException, CommandFailedException {
        PositionFile file = new PositionFileReader(servers.defaultBroker())
                .readForSelection(path, names.broker().orElse(""));
        file.messages(path).forEach(terminal::say);
        if (file.rejected().count() > 0) {
            throw new CommandFailedException(ExitCode.FAILED, path + " has invalid entries. Nothing was changed.");
        }
        return file;
    }
}
