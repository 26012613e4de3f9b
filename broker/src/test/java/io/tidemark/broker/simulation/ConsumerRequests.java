package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.DelayedRequest;
import io.tidemark.broker.sync.FakeConsumers;
import io.tidemark.broker.sync.PendingQuery;
import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Sender;
import io.tidemark.broker.sync.reset.ResetStatus;
import io.tidemark.broker.sync.reset.Resets;
import io.tidemark.broker.sync.table.AdminChanges;
import io.tidemark.broker.wire.AdminCommand;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;

/** The requests of running consumers to one broker: what the plug-in's hooks do, and then what RocketMQ does. */
record ConsumerRequests(SimulatedBroker broker) {
    static final int BATCH = 8;
    static final long NO_COMMIT = -1;

    /** The response to a pull. Without messages, the broker holds the pull. */
    record Pulled(Status status, long next) {
        enum Status {
            FOUND,
            EMPTY,
            MOVED,
            REJECTED
        }
    }

    private Replicator plugin() {
        return Objects.requireNonNull(broker.plugin);
    }

    boolean hasLoaded() {
        return plugin().token() != 0;
    }

    /** Returns what the broker says of the resets of its only row with any, by queue id. */
    Map<Integer, ResetStatus> statuses() {
        return plugin().events().resets().statuses().values().stream().findAny().orElse(Map.of());
    }

    long stored(Position position) {
        return Objects.requireNonNullElse(Tables.get(broker.tables.own, position), 0L);
    }

    int end(Position position) {
        return broker.store.queue(position).size();
    }

    void query(Client client, Position position, LongConsumer response) {
        PendingQuery query = plugin().events().query(position.row(), position.queueId());
        Runnable serve = () -> {
            Long served = query.offset();
            plugin().events().resets().query(Sender.ofQuery(client), position.row(), position.queueId(), served);
            response.accept(served != null ? served : stored(position));
        };
        if (!query.delay(delayed(serve))) {
            serve.run();
        }
    }

    private static DelayedRequest delayed(Runnable serve) {
        return new DelayedRequest() {
            @Override
            public void serve() {
                serve.run();
            }

            @Override
            public void reject() {
                throw new Violation(Violation.Kind.UNAVAILABLE, "a request was rejected");
            }
        };
    }

    /** @param isLite whether the pull has its own subscription, so that it needs no heartbeat */
    Pulled pull(Sender sender, boolean isLite, Position position, long offset, long commit) {
        Resets resets = plugin().events().resets();
        long target = resets.pull(sender, position.row(), position.queueId(), offset, BATCH);
        boolean commits = commit != NO_COMMIT && resets.commit(sender, position.row(), position.queueId(), commit);
        if (target != Resets.SERVE) {
            return new Pulled(Pulled.Status.MOVED, target);
        }
        if (!isLite && broker.consumers.registered.isEmpty()) {
            return new Pulled(Pulled.Status.REJECTED, offset);
        }
        Pulled pulled = read(position, offset);
        if (commits) {
            broker.tables.putOwn(position, commit, broker.store);
        }
        return pulled;
    }

    /** Reads as RocketMQ does. A pull that the broker has held resumes here, past the plug-in. */
    Pulled read(Position position, long offset) {
        Long assigned = broker.consumers.take(position);
        long end = end(position);
        Pulled pulled = assigned != null && broker.consumers.usesServerSide
                ? new Pulled(Pulled.Status.MOVED, assigned)
                : offset > end
                        ? new Pulled(Pulled.Status.MOVED, end)
                        : new Pulled(
                                offset == end ? Pulled.Status.EMPTY : Pulled.Status.FOUND,
                                Math.min(end, offset + BATCH));
        broker.consumers.pulled.put(FakeConsumers.key(position.row(), position.queueId()), pulled.next);
        return pulled;
    }

    void commit(Client client, Position position, long offset, boolean isOneway) {
        Replicator plugin = plugin();
        String row = position.row();
        if (!plugin.events()
                .resets()
                .commit(Sender.ofCommit(client, isOneway, false), row, position.queueId(), offset)) {
            return;
        }
        plugin.events().beforeChange(row);
        long before = stored(position);
        if (!broker.consumers.usesServerSide || !broker.consumers.isAssigned(row, position.queueId())) {
            broker.tables.putOwn(position, offset, broker.store);
        }
        if (stored(position) < before) {
            plugin.events().movedBack(row);
        }
        plugin.events().committed(row, position.queueId(), null);
    }

    /** Passes the offset at which a POP starts, and commits the messages that it returns. */
    void pop(Position position, boolean isLocal, LongConsumer start) {
        Runnable serve = () -> {
            if (!isLocal) {
                plugin().events().beforePop(position.row());
            }
            long offset = Objects.requireNonNullElse(broker.consumers.take(position), stored(position));
            broker.tables.putOwn(position, Math.max(offset, Math.min(end(position), offset + 1)), broker.store);
            start.accept(offset);
        };
        if (isLocal || !plugin().events().delay(delayed(serve))) {
            serve.run();
        }
    }

    /** Resets a running group as {@code mqadmin resetOffsetByTime} does. */
    void resetByTool(String row, Map<Integer, Long> targets, int id) {
        Replicator plugin = plugin();
        plugin.events().beforeChange(row);
        Map<Integer, Long> before = Map.copyOf(broker.tables.own.getOrDefault(row, Map.of()));
        if (broker.consumers.usesServerSide) {
            broker.consumers.assign(row, targets);
        } else {
            broker.consumers.registered.forEach(client -> broker.consumers.sendReset(client, row, targets));
        }
        AdminCommand command = new AdminCommand(AdminCommand.Kind.RESET, "192.0.2.1", "simulated", id);
        try (AdminChanges.Request request = plugin.events().adminChanges().begin(row::equals)) {
            plugin.events().resets().adopt(command, row, before, targets);
            request.set(command, row, before, targets);
        }
        plugin.events().reset(row);
    }
}
