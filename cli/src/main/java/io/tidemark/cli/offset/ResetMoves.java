package io.tidemark.cli.offset;

import io.tidemark.cli.bookmark.SavedPositions;
import io.tidemark.cli.connect.BrokerAccess;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.file.PositionFile;
import io.tidemark.cli.file.PositionFileReader;
import io.tidemark.cli.history.PastOffsets;
import io.tidemark.cli.history.TopicDeletions;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.GroupSuggestion;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.cli.plan.PresentOffsets;
import io.tidemark.client.Bookmark;
import io.tidemark.client.GroupPosition;
import io.tidemark.client.PositionLag;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    ResetMoves(TidemarkClient client, Terminal terminal, Servers servers, NameOptions names, QueueOption queues) {
        this.client = client;
        this.terminal = terminal;
        this.servers = servers;
        this.names = names;
        this.queues = queues;
        this.present = new PresentOffsets(client, terminal);
    }

    /** Plans any target but {@code --as-of}. */
    List<PlannedMove> to(ResetTarget target, AllBrokersOption allBrokers, BrokerAccess access)
            throws TidemarkException, CommandFailedException, IOException {
        Optional<QueueTarget> inQueue = target.inQueue();
        if (inQueue.isPresent()) {
            return inQueues(inQueue.get(), access);
        }
        if (target.toBookmark().isPresent()) {
            return toBookmark(target.toBookmark().get());
        }
        if (target.fromFile().isPresent()) {
            return toFile(target.fromFile().get());
        }
        PositionChoice choice = choiceOf(allBrokers.chosen(names, servers));
        if (!allBrokers.isDefaulted(names)) {
            return toNumber(target, choice);
        }
        List<PlannedMove> moves =
                toNumber(target, OtherBrokers.read(present, choice).follow(terminal, OtherBrokers.INCLUDE));
        ShadowCheck.require(moves, present, servers, true);
        return moves;
    }

    List<PlannedMove> toPast(PastOffsets past) throws TidemarkException, CommandFailedException {
        terminal.say("The targets are the last offsets recorded as of " + past.point() + ".");
        return toSaved(
                names.onAnyBroker(servers, queues),
                past.positions(),
                TopicDeletions.since(client.history(), terminal, past.point()));
    }

    private List<PlannedMove> toBookmark(String name) throws TidemarkException, CommandFailedException {
        Bookmark bookmark = SavedPositions.find(client, name, names.group());
        PositionChoice choice = names.onAnyBroker(servers, queues);
        List<Position> saved = SavedPositions.read(client, bookmark, choice);
        terminal.say("The targets are the offsets of " + bookmark.group().orElse("all groups")
                + " that were bookmarked at " + bookmark.time() + ".");
        return toSaved(
                new PositionChoice(
                        choice.group().or(bookmark::group),
                        choice.topic(),
                        choice.broker(),
                        choice.queues(),
                        choice.among()),
                saved,
                TopicDeletions.since(client.history(), terminal, bookmark));
    }

    /** Plans a return to earlier offsets. A position without an earlier offset is reported and left as it is. */
    private List<PlannedMove> toSaved(PositionChoice choice, List<Position> saved, TopicDeletions deleted)
            throws TidemarkException, CommandFailedException {
        Set<PositionKey> known = saved.stream().map(Position::key).collect(Collectors.toSet());
        List<PositionKey> left = present.chosen(choice).stream()
                .map(GroupPosition::key)
                .filter(key -> !known.contains(key))
                .toList();
        if (!left.isEmpty()) {
            terminal.say("Left out, because no offset is recorded for that point: "
                    + ChangePlan.count(left.size(), "position") + " (" + ChangePlan.names(left, LEFT_NAMED_MAX) + ").");
        }
        return present.movesTo(deleted.leaveOut(saved, Position::key));
    }

    private List<PlannedMove> inQueues(QueueTarget inQueue, BrokerAccess access)
            throws TidemarkException, CommandFailedException, IOException {
        PositionChoice choice = names.onAnyBroker(servers, queues);
        // The group's other queues show which brokers have the topic.
        List<PositionKey> keys = namesEachQueue(choice)
                ? namedQueues(choice)
                : present.chosen(names.on(choice.broker(), Set.of())).stream()
                        .map(GroupPosition::key)
                        .toList();
        if (keys.isEmpty() && choice.topic().isPresent() && choice.group().isPresent()) {
            GroupSuggestion.offer(client, terminal, choice.group().get(), choice.topic());
        }
        QueueLookup lookup = new QueueLookup(inQueue, client.listBrokers(), access, servers, terminal);
        List<Position> wanted =
                keys.isEmpty() && choice.topic().isPresent() && choice.group().isPresent()
                        ? lookup.resolveFirst(choice)
                        : lookup.resolve(keys, choice);
        if (!wanted.isEmpty()) {
            terminal.say("The target is " + inQueue.meaning() + ".");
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

    private List<PlannedMove> toFile(Path path) throws TidemarkException, CommandFailedException, IOException {
        // Without --broker, the file's positions on all brokers are selected.
        PositionChoice choice = choiceOf(names.namedBroker(servers));
        PositionFile file = read(path);
        List<Position> selected = file.positions().stream()
                .filter(position -> choice.matches(position.key()))
                .toList();
        List<PlannedMove> moves = present.movesTo(
                new FileSelection(file, client, terminal)
                        .among(
                                selected,
                                "To use every offset in the file, run 'tidemark offsets import' with --reset and --whole-file."));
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
