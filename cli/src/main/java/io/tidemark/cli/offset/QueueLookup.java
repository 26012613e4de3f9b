package io.tidemark.cli.offset;

import io.tidemark.advice.SiteReport;
import io.tidemark.cli.connect.BrokerAccess;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.exit.FailureReport;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.Progress;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.client.BrokerList;
import io.tidemark.client.BrokerQueues;
import io.tidemark.client.BrokerStatus;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Looks up a {@link QueueTarget} in the queues that the brokers let consumers read now. Used for one reset. */
final class QueueLookup {

    private static final int NAMED_MAX = 5;

    private final QueueTarget target;
    private final BrokerList brokers;
    private final BrokerAccess access;
    private final Servers servers;
    private final Terminal terminal;
    private final Terminal explanations;

    private final List<Position> positions = new ArrayList<>();
    private final List<PositionKey> atStart = new ArrayList<>();
    private final List<PositionKey> atEnd = new ArrayList<>();
    private final List<PositionKey> unreadable = new ArrayList<>();
    private final List<PositionKey> gained = new ArrayList<>();

    /** The number of messages before the targets in the gained queues. */
    private long skippedInGained;

    QueueLookup(
            QueueTarget target,
            BrokerList brokers,
            BrokerAccess access,
            Servers servers,
            Terminal terminal,
            Terminal explanations) {
        this.explanations = explanations;
        this.target = target;
        this.brokers = brokers;
        this.access = access;
        this.servers = servers;
        this.terminal = terminal;
    }

    /**
     * Returns the target of each chosen, readable queue in the rows of these positions. Checks that all their brokers are
     * attached before it asks any.
     */
    List<Position> resolve(List<PositionKey> keys, PositionChoice choice) throws CommandFailedException, IOException {
        Map<BrokerStatus, Map<String, Set<Integer>>> rowsByBroker = new LinkedHashMap<>();
        for (PositionKey key : keys) {
            rowsByBroker
                    .computeIfAbsent(attached(RowKey.broker(key.row())), first -> new LinkedHashMap<>())
                    .computeIfAbsent(key.row(), first -> new TreeSet<>())
                    .add(key.queueId());
        }
        try (Progress progress = new Progress(terminal, "asking brokers", keys.size())) {
            for (Map.Entry<BrokerStatus, Map<String, Set<Integer>>> rows : rowsByBroker.entrySet()) {
                try (BrokerQueues connection = open(rows.getKey())) {
                    for (Map.Entry<String, Set<Integer>> row : rows.getValue().entrySet()) {
                        resolveRow(connection, row.getKey(), row.getValue(), choice);
                        progress.advance(row.getValue().size());
                    }
                } catch (TidemarkException e) {
                    throw lookupFailed(rows.getKey(), e);
                }
            }
        }
        report();
        positions.sort(Comparator.comparing(Position::key));
        return positions;
    }

    /** Returns the targets of a group that has no position in the chosen topic, on each chosen broker that has the topic. */
    List<Position> resolveFirst(PositionChoice choice) throws CommandFailedException, IOException {
        String topic = choice.topic().orElseThrow();
        List<BrokerStatus> asked =
                choice.broker().isPresent() ? List.of(attached(choice.broker().get())) : brokers.brokers();
        for (BrokerStatus broker : asked) {
            String name = broker.defaultBroker() ? "" : broker.name();
            String row = RowKey.of(name, topic, choice.group().orElseThrow());
            // A detached broker may have the topic too, and the group would start there at another offset.
            try (BrokerQueues connection = open(attached(name))) {
                resolveRow(connection, row, Set.of(), choice);
            } catch (TidemarkException e) {
                throw lookupFailed(broker, e);
            }
        }
        if (positions.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.NOT_FOUND,
                    "the group has no position in " + topic + ", and "
                            + (choice.broker().isPresent() ? "that broker has no" : "no attached broker has any")
                            + " such queue. Check the names, and 'tidemark brokers list'.");
        }
        report();
        positions.sort(Comparator.comparing(Position::key));
        return positions;
    }

    private void resolveRow(BrokerQueues connection, String row, Set<Integer> known, PositionChoice choice)
            throws TidemarkException {
        String topic = RowKey.topic(row);
        int readable = connection.readableQueues(topic);
        Set<Integer> queueIds = new TreeSet<>(known);
        IntStream.range(0, Math.min(readable, PositionKey.QUEUE_ID_MAX + 1)).forEach(queueIds::add);
        for (int queueId : queueIds) {
            PositionKey key = new PositionKey(row, queueId);
            if (!choice.matches(key)) {
                continue;
            } else if (queueId >= readable) {
                unreadable.add(key);
                continue;
            }
            long offset = target.lookup().offset(connection, topic, queueId);
            positions.add(new Position(key, offset));
            if (!known.contains(queueId)) {
                gained.add(key);
                skippedInGained += Math.max(0, offset - connection.start(topic, queueId));
            }
            // At offset 0 no message is deleted or passed over.
            if (target.isTime() && offset > 0) {
                if (offset <= connection.start(topic, queueId)) {
                    atStart.add(key);
                } else if (offset >= connection.end(topic, queueId)) {
                    atEnd.add(key);
                }
            }
        }
    }

    private void report() {
        reportOutside(
                terminal,
                atStart,
                "The broker may have deleted messages stored since that time, so the target is the queue's start");
        reportOutside(explanations, atEnd, "No message was stored since that time, so the target is the queue's end");
        if (!gained.isEmpty()) {
            (skippedInGained == 0 ? explanations : terminal)
                    .say("The group has no position yet in " + named(gained, "queue") + ". The reset creates them"
                            + (skippedInGained == 0
                                    ? "."
                                    : ", and also skips " + ChangePlan.count(skippedInGained, "message") + " there."));
        }
        if (!unreadable.isEmpty()) {
            terminal.say(
                    "Left out, because the broker has no such readable queue: " + named(unreadable, "position") + ".");
        }
    }

    private static void reportOutside(Terminal screen, List<PositionKey> keys, String consequence) {
        if (!keys.isEmpty()) {
            screen.say("The time is outside the queue for " + named(keys, "position") + ". " + consequence + ".");
        }
    }

    private static String named(List<PositionKey> keys, String noun) {
        return ChangePlan.count(keys.size(), noun) + " (" + ChangePlan.names(keys, NAMED_MAX) + ")";
    }

    /** Whether the broker of each of these positions has a claim. */
    boolean knowsBrokersOf(List<PositionKey> keys) {
        return keys.stream()
                .map(key -> RowKey.broker(key.row()))
                .distinct()
                .allMatch(name -> listed(name).isPresent());
    }

    private Optional<BrokerStatus> listed(String name) {
        return brokers.brokers().stream()
                .filter(listed -> name.equals(listed.defaultBroker() ? "" : listed.name()))
                .findFirst();
    }

    private BrokerQueues open(BrokerStatus broker) throws TidemarkException, CommandFailedException, IOException {
        return access.open(address(broker), servers.answerTimeout(), terminal);
    }

    private BrokerStatus attached(String name) throws CommandFailedException {
        Optional<BrokerStatus> broker = listed(name);
        if (broker.isPresent() && broker.get().attached()) {
            return broker.get();
        }
        String problem = broker.isPresent()
                ? broker.get().name() + " is detached. Start its master, and check with 'tidemark brokers list'."
                : (name.isEmpty() ? "the default broker" : name)
                        + " does not use the broker plug-in. Reset its queues with 'mqadmin resetOffsetByTime', or give it the plug-in. "
                        + SiteReport.BEGIN + " A reset then needs the full mode.";
        String forgettable = broker.map(BrokerStatus::name).orElse(name);
        if (!forgettable.isEmpty()) {
            problem += " If it was renamed or retired, remove its positions: "
                    + servers.command("brokers", "forget", forgettable, "--delete-positions");
        }
        terminal.say(
                target.option() + " needs an attached broker, because only a broker knows its queues, but " + problem);
        throw new CommandFailedException(
                ExitCode.FAILED,
                "Nothing was changed. --broker NAME limits the reset to one broker. For consumers that commit directly to Tidemark, use --as-of or --to-offset.");
    }

    private static ServerAddress address(BrokerStatus broker) throws CommandFailedException {
        try {
            return ServerAddress.parseRocketMq(broker.owner());
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException(
                    ExitCode.FAILED,
                    broker.name() + " reports the address '" + new FreeText(broker.owner())
                            + "', expected HOST:PORT. Check its brokerIP1 setting. Nothing was changed.",
                    e);
        }
    }

    private static CommandFailedException lookupFailed(BrokerStatus broker, TidemarkException cause) {
        return new CommandFailedException(
                FailureReport.exitCode(cause),
                "cannot look up offsets on " + broker.name() + ": " + new FreeText(BrokerAccess.describe(cause))
                        + ". Nothing was changed. " + BrokerAccess.REMEDY,
                cause);
    }
}
