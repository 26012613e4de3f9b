package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.DelayedRequest;
import io.tidemark.broker.sync.FakeConsumers;
import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.DelayLevels;
import io.tidemark.broker.sync.port.Sender;
import io.tidemark.broker.sync.reset.Resets;
import io.tidemark.broker.sync.table.AdminChanges;
import io.tidemark.broker.sync.table.DurabilityListener;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.WaitingCommit;
import io.tidemark.broker.wire.AdminCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The producers, consumers and admin tools of a simulation. Each request takes the plug-in's path through the broker. */
final class Clients {
    /** The Go client's timeout for a request. */
    private static final int TIMEOUT_MILLIS = 3_000;

    /** How a consumer's offsets reach the broker. */
    enum Commit {
        WITH_PULL,
        ONEWAY,
        SYNCHRONOUS,
        /** The last message is not processed, and a retry or POP checkpoint is stored for it. */
        AFTER_FAILURE
    }

    private final World world;
    private int consumers;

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
            Message message = world.append(broker.store, DelayLevels.TOPIC, 0);
            world.oracle.delays.scheduled(message, world.millis);
            world.oracle.retries.scheduled(message, world.millis);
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
            world.replicas.chooseActingMaster();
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
        if (broker.plugin == null
                || !broker.plugin
                        .events()
                        .query(position.row(), position.queueId())
                        .delay(request)) {
            return true;
        }
        broker.interfere("delays a query");
        await(() -> !served.isEmpty(), "the query for " + position);
        if (!served.get(0) && (!world.setup.strict() || world.oracle.healed)) {
            throw new Violation(Violation.Kind.UNAVAILABLE, "the query for " + position + " was rejected");
        }
        return served.get(0);
    }

    private void consume(SimulatedBroker broker, Position position, int backlog, Commit commit) {
        Replicator plugin = broker.plugin;
        boolean pops = position.group().equals(Position.POP);
        if (plugin != null && pops) {
            plugin.events().beforePop(position.row());
        }
        Long served = plugin == null || pops
                ? null
                : plugin.events().query(position.row(), position.queueId()).offset();
        if (served != null) {
            broker.interfere("serves another offset");
        }
        Client client = FakeConsumers.pushConsumer("consumer-" + ++consumers);
        if (plugin != null && !pops) {
            startAtOffset(broker, plugin.events().resets(), client, position, served);
        }
        Start start =
                world.oracle.check(broker, position, served != null ? served : Tables.get(broker.tables.own, position));
        int twinEnd = Math.max(start.twin(), start.queue().size() - backlog);
        int end = Math.max(start.own(), twinEnd);
        process(start, end, commit == Commit.AFTER_FAILURE && broker.isMaster() && end > start.twin());
        broker.consumers.take(position);
        long before = Objects.requireNonNullElse(Tables.get(broker.tables.own, position), -1L);
        // A consumer that rests at an offset commits it every few seconds.
        boolean hooked = !broker.isMaster()
                || (!pops && (commit == Commit.ONEWAY || commit == Commit.SYNCHRONOUS || before == end));
        Response response = new Response(position);
        WaitingCommit waiter = plugin != null && commit == Commit.SYNCHRONOUS && !broker.observes
                ? plugin.events().beginCommit(position.row(), position.queueId(), end, response)
                : null;
        if (plugin != null && !pops) {
            Sender sender = Sender.ofCommit(client, commit != Commit.SYNCHRONOUS, false);
            if (!plugin.events().resets().commit(sender, position.row(), position.queueId(), end)) {
                throw start.violation(Violation.Kind.REPEATS, "commits " + end + ", which is dropped");
            }
        }
        if (plugin != null && hooked) {
            plugin.events().beforeChange(position.row());
        }
        Move move = world.oracle.committed(start, twinEnd);
        broker.tables.putOwn(position, end, broker.store);
        if (plugin == null || !hooked) {
            return;
        }
        if (end < before && commit == Commit.SYNCHRONOUS) {
            plugin.events().resetByCommit(position.row());
        } else if (end < before) {
            plugin.events().movedBack(position.row());
        }
        boolean healthy = world.oracle.protection.isHealthy(broker);
        plugin.events().committed(position.row(), position.queueId(), waiter);
        if (waiter != null) {
            awaitCommit(response, start, end, move, healthy);
        }
    }

    /** Sends the query and the first pull of a new consumer, which no reset may move. */
    private static void startAtOffset(
            SimulatedBroker broker, Resets resets, Client client, Position position, @Nullable Long served) {
        resets.query(Sender.ofQuery(client), position.row(), position.queueId(), served);
        Long offset = served != null ? served : Tables.get(broker.tables.own, position);
        Sender sender = Sender.ofPull(client, Sender.Pull.PLAIN, false);
        if (resets.pull(sender, position.row(), position.queueId(), offset == null ? 0 : offset, 32) != Resets.SERVE) {
            throw new Violation(Violation.Kind.STALE_RESET, "a new consumer of " + position + " is redirected");
        }
    }

    private void process(Start start, int end, boolean lastFails) {
        StockComparison stock = world.oracle.stock;
        Position position = start.position();
        stock.passed(start);
        for (int offset = start.own(); offset < end; offset++) {
            Message message = start.queue().get(offset);
            if (lastFails && offset == end - 1 && stock.isNew(position, message)) {
                String retries = Position.ofRetries(position.group()).topic();
                stock.failed(position, message, world.append(start.broker().store, retries, 0));
            } else {
                stock.processed(position, message);
            }
        }
    }

    /** The response to a synchronous commit. */
    private final class Response implements DurabilityListener {
        private final Position position;

        /** Tidemark's offset at the moment of a success. */
        @Nullable
        Long stored;

        @Nullable
        String error;

        Response(Position position) {
            this.position = position;
        }

        @Override
        public void durable() {
            stored = world.tidemark.offset(position);
        }

        @Override
        public void notDurable(String remark) {
            error = remark;
        }
    }

    /**
     * Waits for the response to a synchronous commit. A success must be true anywhere. On a healthy master, only a reset may make the commit
     * fail.
     */
    private void awaitCommit(Response response, Start start, long offset, Move move, boolean healthy) {
        Position position = start.position();
        Protection protection = world.oracle.protection;
        await(() -> response.stored != null || response.error != null, "the commit of " + position);
        if (response.stored == null) {
            if (healthy && protection.isHealthy(start.broker()) && !world.oracle.resets.mayOverrule(position, move)) {
                throw new Violation(
                        Violation.Kind.UNAVAILABLE, "the commit of " + position + " failed: " + response.error);
            }
        } else if (response.stored != offset) {
            throw new Violation(
                    Violation.Kind.NOT_DURABLE,
                    "the commit of %s at %d succeeded, but Tidemark has %d"
                            .formatted(position, offset, response.stored));
        } else if (healthy) {
            protection.store(position, move);
        }
    }

    private void await(BooleanSupplier responded, String request) {
        for (int waited = 0; !responded.getAsBoolean(); waited += World.SLICE_MILLIS) {
            if (waited >= TIMEOUT_MILLIS) {
                throw new Violation(Violation.Kind.UNAVAILABLE, request + " timed out");
            }
            world.passSlice();
        }
    }

    /** Resets a group to a share of each queue, as mqadmin does. */
    void reset(SimulatedBroker broker, String group, int percent) {
        String row = RowNames.of(Position.TOPIC, group);
        if (broker.plugin != null) {
            broker.plugin.events().beforeChange(row);
        }
        int id = world.newId();
        Map<Integer, Long> before = copy(broker, row);
        for (Position position : Position.ofGroup(group)) {
            long offset = broker.store.queue(position).size() * (long) percent / 100;
            broker.consumers.assigned.put(FakeConsumers.key(row, position.queueId()), offset);
            world.oracle.reset(broker, position, offset);
            broker.tables.putOwn(position, offset, broker.store);
        }
        if (broker.plugin != null) {
            try (AdminChanges.Request request =
                    broker.plugin.events().adminChanges().begin(row::equals)) {
                AdminCommand command = command(AdminCommand.Kind.RESET, id);
                broker.plugin.events().resets().adopt(command, row, before, copy(broker, row));
                request.set(command, row, before, copy(broker, row));
            }
            broker.plugin.events().reset(row);
        }
    }

    void deleteGroup(SimulatedBroker broker, String group) {
        String row = RowNames.of(Position.TOPIC, group);
        int id = world.newId();
        Map<Integer, Long> before = copy(broker, row);
        for (Position position : Position.ofGroup(group)) {
            world.oracle.reset(broker, position, null);
        }
        broker.tables.own.remove(row);
        if (broker.plugin != null) {
            try (AdminChanges.Request request =
                    broker.plugin.events().adminChanges().begin(row::equals)) {
                request.replaced(command(AdminCommand.Kind.DELETE, id), row, before, Map.of());
                broker.plugin.events().resets().cancel(row);
            }
            broker.plugin.events().deletedGroup(group, List.of(row));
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
        world.oracle.protection.checkpoints.deletingTopic(broker);
        broker.duty.topicDeletedMillis = world.millis;
        world.oracle.topicDeleted = true;
        world.oracle.resets.deletingTopic(broker.store);
        world.append(broker.store, Position.TOPIC, Message.TOPIC_DELETED);
        List<String> rows = Position.GROUPS.stream()
                .map(group -> RowNames.of(Position.TOPIC, group))
                .toList();
        for (String group : Position.GROUPS) {
            for (Position position : Position.ofGroup(group)) {
                Move before = broker.tables.twin(position);
                world.oracle.reset(broker, position, null);
                if (world.setup.restartsQueues()) {
                    broker.tables.twin.put(
                            position, before.after(broker.tables.twin(position).resets()));
                }
            }
        }
        // A topic's deletion also counts as a reset of the rows of other topics.
        int deletion = Collections.max(broker.tables.twin(Position.ALL.get(0)).resets());
        Position.GROUPS.stream()
                .map(Position::ofRetries)
                .forEach(retries -> broker.tables.twin.put(
                        retries, broker.tables.twin(retries).after(List.of(deletion))));
        if (!world.setup.restartsQueues() || (broker.plugin != null && !broker.observes)) {
            rows.forEach(broker.tables.own::remove);
        }

        world.oracle.stock.findStrays(broker);
        if (broker.plugin != null) {
            rows.forEach(broker.plugin.events().resets()::cancel);
            broker.plugin.events().deletedTopic(Position.TOPIC);
        }
    }
}
