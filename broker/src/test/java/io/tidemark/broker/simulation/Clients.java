package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.AdminChanges;
import io.tidemark.broker.sync.DelayLevels;
import io.tidemark.broker.sync.DelayedRequest;
import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.sync.RowNames;
import io.tidemark.broker.wire.AdminCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The producers, consumers and admin tools of a simulation. Each request takes the plug-in's path through the broker. */
final class Clients {
    /** The Go client's timeout for an offset query. */
    private static final int QUERY_TIMEOUT_MILLIS = 3_000;

    /** How a consumer's offsets reach the broker. */
    enum Commit {
        WITH_PULL,
        ONEWAY,
        /** The last message is not processed, and a retry or POP checkpoint is stored for it. */
        AFTER_FAILURE
    }

    private final World world;

    Clients(World world) {
        this.world = world;
    }

    void produce(SimulatedBroker broker, int messagesPerQueue) {
        for (int i = 0; i < messagesPerQueue * Position.QUEUES; i++) {
            world.append(broker.store, Position.TOPIC, i % Position.QUEUES);
        }
    }

    void produceDelayed(SimulatedBroker broker, int messages) {
        for (int i = 0; i < messages; i++) {
            world.delayOracle.scheduled(world.append(broker.store, DelayLevels.TOPIC, 0), world.millis);
        }
    }

    /** Starts a new consumer, which reads each of its queues until {@code backlog} messages are left. */
    void consume(SimulatedBroker broker, String group, int backlog, Commit commit) {
        List<Position> positions = new ArrayList<>(List.of(Position.ofRetries(group)));
        positions.addAll(Position.ofGroup(group));
        for (Position position : positions) {
            if (awaitResponse(broker, position)) {
                consume(broker, position, position.topic().equals(Position.TOPIC) ? backlog : 0, commit);
            }
        }
    }

    /** Returns whether the broker serves a query, or whether the client must ask again later. */
    private boolean awaitResponse(SimulatedBroker broker, Position position) {
        List<Boolean> served = new ArrayList<>();
        DelayedRequest request = new DelayedRequest() {
            @Override
            public void serve() {
                served.add(true);
            }

            @Override
            public void reject() {
                served.add(false);
            }
        };
        if (broker.plugin == null || !broker.plugin.delayQuery(position.row(), position.queueId(), request)) {
            return true;
        }
        broker.interfere("delays a query");
        for (int waited = 0; served.isEmpty(); waited += World.SLICE_MILLIS) {
            if (waited >= QUERY_TIMEOUT_MILLIS) {
                throw new Oracle.Violation("the query for " + position + " timed out");
            }
            world.pass(World.SLICE_MILLIS);
        }
        if (!served.get(0) && !world.setup.strict()) {
            throw new Oracle.Violation("the query for " + position + " was rejected");
        }
        return served.get(0);
    }

    private void consume(SimulatedBroker broker, Position position, int backlog, Commit commit) {
        Replicator plugin = broker.plugin;
        boolean pops = position.group().equals(Position.POP);
        if (plugin != null && pops) {
            plugin.beforePop(position.row());
        }
        Long served = plugin == null || pops ? null : plugin.offsetToServe(position.row(), position.queueId());
        if (served != null) {
            broker.interfere("serves another offset");
        }
        if (served != null && !broker.isMaster() && world.tidemark.isHeld(position)) {
            world.oracle.reset(broker.tables, broker.store, position, served, world.newId());
        }
        List<Message> queue = broker.store.queue(position);
        int start = start(broker, position, served != null ? served : Tables.get(broker.tables.own, position));
        int twinStart = start(broker, position, Tables.get(broker.tables.twin, position));
        world.trace(() -> "%s on %s starts at %d, its twin at %d, of %d"
                .formatted(position, broker.host.name, start, twinStart, queue.size()));
        world.oracle.check(broker.tables, broker.store, position, start, twinStart);

        int end = Math.max(Math.max(start, twinStart), queue.size() - backlog);
        for (int offset = start; offset < end; offset++) {
            Message message = queue.get(offset);
            boolean fails = commit == Commit.AFTER_FAILURE && offset == end - 1 && offset >= twinStart;
            if (fails && broker.isMaster() && world.oracle.isNew(position.group(), message)) {
                Message retry = world.append(
                        broker.store, Position.ofRetries(position.group()).topic(), 0);
                world.oracle.failed(position.group(), message, retry);
            } else {
                world.oracle.processed(position.group(), message, broker.isMaster() ? world.millis : Long.MAX_VALUE);
            }
        }
        broker.pendingResets.remove(position);
        // A consumer that rests at an offset commits it every few seconds.
        boolean unmoved = Objects.equals(Tables.get(broker.tables.own, position), (long) end);
        boolean hooked = !broker.isMaster() || (!pops && (commit == Commit.ONEWAY || unmoved));
        if (plugin != null && hooked) {
            plugin.beforeChange(position.row());
        }
        world.oracle.commit(broker.tables, broker.store, position, end);
        if (plugin != null && hooked) {
            plugin.committed(position.row(), position.queueId(), null);
        }
    }

    /** Returns where a consumer reads once the broker has corrected a missing offset or one beyond the queue. */
    private int start(SimulatedBroker broker, Position position, @Nullable Long offset) {
        int end = broker.store.queue(position).size();
        if (offset == null) {
            boolean fromLast = position.group().equals(Position.FROM_LAST)
                    && position.topic().equals(Position.TOPIC);
            // The broker starts every group at 0 in a topic that is new.
            return fromLast && !broker.store.deletesTopicFrom(0) ? end : 0;
        }
        return offset <= end ? offset.intValue() : world.setup.restartsQueues() ? 0 : end;
    }

    /** Resets a group to a share of each queue, as mqadmin does. */
    void reset(SimulatedBroker broker, String group, int percent) {
        String row = RowNames.of(Position.TOPIC, group);
        if (broker.plugin != null) {
            broker.plugin.beforeChange(row);
        }
        int id = world.newId();
        Map<Integer, Long> before = copy(broker, row);
        for (Position position : Position.ofGroup(group)) {
            long offset = broker.store.queue(position).size() * (long) percent / 100;
            broker.pendingResets.remove(position);
            world.oracle.reset(broker.tables, broker.store, position, offset, id);
        }
        if (broker.plugin != null) {
            try (AdminChanges.Request request = broker.plugin.adminChanges().begin(row::equals)) {
                request.set(command(AdminCommand.Kind.RESET, id), row, before, copy(broker, row));
            }
            broker.plugin.reset(row);
        }
    }

    void deleteGroup(SimulatedBroker broker, String group) {
        String row = RowNames.of(Position.TOPIC, group);
        int id = world.newId();
        Map<Integer, Long> before = copy(broker, row);
        for (Position position : Position.ofGroup(group)) {
            world.oracle.reset(broker.tables, broker.store, position, null, id);
        }
        if (broker.plugin != null) {
            try (AdminChanges.Request request = broker.plugin.adminChanges().begin(row::equals)) {
                request.replaced(command(AdminCommand.Kind.DELETE, id), row, before, Map.of());
            }
            broker.plugin.deletedGroup(group, List.of(row));
        }
    }

    private static Map<Integer, Long> copy(SimulatedBroker broker, String row) {
        Map<Integer, Long> live = broker.tables.own.get(row);
        return live == null ? Map.of() : Map.copyOf(live);
    }

    private static AdminCommand command(AdminCommand.Kind kind, int id) {
        return new AdminCommand(kind, "192.0.2.1", "simulated", id);
    }

    /** Deletes the topic and creates it again. An old stock broker keeps its offsets. */
    void recreateTopic(SimulatedBroker broker) {
        world.append(broker.store, Position.TOPIC, Message.TOPIC_DELETED);
        List<String> rows = Position.GROUPS.stream()
                .map(group -> RowNames.of(Position.TOPIC, group))
                .toList();
        world.oracle.lost(rows);
        if (world.setup.restartsQueues()) {
            // Luck: the twin's old offsets become right again if the log loses the deletion.
            Position.GROUPS.forEach(
                    group -> world.hosts.forEach(host -> host.store.movedBack.addAll(Position.ofGroup(group))));
        } else {
            rows.forEach(broker.tables.twin::remove);
        }
        if (!world.setup.restartsQueues() || (broker.plugin != null && !broker.observes)) {
            rows.forEach(broker.tables.own::remove);
        }
        if (broker.plugin != null) {
            broker.plugin.deletedTopic(Position.TOPIC);
        }
    }
}
