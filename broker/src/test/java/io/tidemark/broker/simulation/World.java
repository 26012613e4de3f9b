package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.MessageLog;
import io.tidemark.broker.sync.Role;
import io.tidemark.broker.sync.RowNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The hosts, Tidemark and the clock of one simulation. Two hosts form a replica set, and one is another cluster's broker. */
final class World {
    static final int SLICE_MILLIS = 100;

    private static final int FIRST_COPY_MILLIS = 3_000;
    private static final int COPY_MILLIS = 12_000;

    final Setup setup;
    final SplittableRandom random = new SplittableRandom(1);
    final Oracle oracle = new Oracle();
    final DelayOracle delayOracle = new DelayOracle(oracle);
    final SimulatedTidemark tidemark;
    final List<Host> hosts;
    /** The internal errors that the plug-in has logged. */
    final List<Throwable> errors = new ArrayList<>();

    long millis;
    /** When a slave last copied its master's offsets. */
    long copiedMillis = -1;

    /** The host of the replica set that starts as master. */
    Host masterHost;

    private final @Nullable List<String> trace;
    private long epoch;
    private int lastId;

    /** @param trace receives the events and the plug-in's log lines; null to save the time */
    World(Setup setup, @Nullable List<String> trace) {
        this.setup = setup;
        this.trace = trace;
        this.tidemark = new SimulatedTidemark(setup, () -> millis);
        this.hosts = List.of(
                new Host("a", "east"),
                new Host("b", "east"),
                new Host("other", setup.sameClusterName() ? "east" : "west"));
        this.masterHost = hosts.get(0);
    }

    void trace(Supplier<String> line) {
        if (trace != null) {
            trace.add("%6.1f s  %s".formatted(millis / 1e3, line.get()));
        }
    }

    int newId() {
        return ++lastId;
    }

    Message append(Store store, String topic, int queueId) {
        Message message = new Message(newId(), topic, queueId);
        store.log.add(message);
        if (!setup.transientPool() || queueId == Message.TOPIC_DELETED) {
            store.readable = store.log.size();
        }
        return message;
    }

    Host slaveHost() {
        return hosts.get(masterHost.equals(hosts.get(0)) ? 1 : 0);
    }

    Host otherHost() {
        return hosts.get(2);
    }

    void start(Host host) {
        if (host.broker != null || (host.equals(slaveHost()) && setup.replication() == Setup.Replication.NONE)) {
            return;
        }
        SimulatedBroker broker = new SimulatedBroker(this, host);
        host.broker = broker;
        oracle.mixesReleases |= setup.releasedNodes() || host.jar == Host.Jar.RELEASED;
        if (host.equals(slaveHost())) {
            broker.become(Role.SLAVE);
        } else {
            makeMaster(broker);
        }
    }

    private void makeMaster(SimulatedBroker broker) {
        checkLog(broker);
        SimulatedBroker slave = slaveHost().broker;
        if (slave != null && slave.role().equals(Role.ACTING_MASTER) && broker.host.equals(masterHost)) {
            slave.become(Role.SLAVE);
        }
        boolean hasEpochs = setup.replication() == Setup.Replication.CONTROLLER && broker.host.equals(masterHost);
        broker.becomeMaster(hasEpochs ? ++epoch : 0);
    }

    /** Tells the oracle if a broker that is about to serve consumers lacks what Tidemark's offsets depend on. */
    void checkLog(SimulatedBroker broker) {
        List<Message> log = broker.store.log;
        List<Message> needed = tidemark.dependency;
        boolean intact =
                log.size() >= needed.size() && log.subList(0, needed.size()).equals(needed);
        oracle.logsWereIntact &= intact;
        // A replica may lack what only the other one had. A lone broker has no such excuse.
        oracle.expectsProgress &=
                setup.replication() == Setup.Replication.NONE || (intact && needed.isEmpty() == log.isEmpty());
    }

    /** Ends a host's broker. The log keeps its first {@code surviving} messages. */
    void end(Host host, int surviving) {
        if (host.broker != null) {
            oracle.expectsProgress &= !host.broker.isMaster() || host.broker.isAttached();
            host.broker = null;
            host.store.truncate(surviving);
            if (host.equals(masterHost)) {
                masterEnded();
            }
        }
    }

    /** Whether a new master gets the claim in time. Without epochs, it must wait until another holder has been silent. */
    boolean isClaimFreeFor(Store store) {
        return setup.replication() == Setup.Replication.CONTROLLER || tidemark.isHolderOrSilent(store);
    }

    private void masterEnded() {
        oracle.masterEnded();
        delayOracle.masterEnded();
    }

    /** Makes the slave the master. A master that still runs becomes a slave, or is stopped without a controller. */
    void promote() {
        Host old = masterHost;
        Host next = slaveHost();
        masterEnded();
        oracle.expectsProgress &= old.broker == null || old.broker.isAttached();
        if (setup.replication() != Setup.Replication.CONTROLLER) {
            stop(old);
            stop(next);
        }
        masterHost = next;
        if (old.broker != null) {
            old.store.readable = old.store.log.size();
            old.broker.become(Role.SLAVE);
            old.broker.startMillis = millis;
        }
        if (next.broker == null) {
            start(next);
        } else {
            makeMaster(next.broker);
        }
    }

    void stop(Host host) {
        if (host.broker != null) {
            host.broker.stop();
            end(host, host.store.readable);
        }
    }

    /** Returns the number of a broker's messages that its slave has. */
    long replicatedEnd(SimulatedBroker broker) {
        if (!broker.isMaster()) {
            return broker.store.readable;
        }
        Host slave = slaveHost();
        boolean connected = broker.host.equals(masterHost) && slave.broker != null && slave.link != Host.Link.DOWN;
        return connected ? commonLength(broker.store, slave.store) : MessageLog.NONE;
    }

    private static int commonLength(Store first, Store second) {
        int length = Math.min(first.readable, second.readable);
        while (length > 0 && !first.log.get(length - 1).equals(second.log.get(length - 1))) {
            length--;
        }
        return length;
    }

    void pass(long durationMillis) {
        for (long left = durationMillis; left > 0; left -= SLICE_MILLIS) {
            millis += SLICE_MILLIS;
            replicate();
            for (Host host : hosts) {
                if (host.broker != null) {
                    host.broker.run();
                }
            }
            if (oracle.expectsProgress && masterHost.broker != null) {
                oracle.settle(millis);
                // A master without consumer offsets does not replace the checkpoint of an empty log.
                if (!tidemark.dependency.isEmpty()) {
                    delayOracle.settle(millis);
                }
            }
        }
    }

    private void replicate() {
        SimulatedBroker master = masterHost.broker;
        SimulatedBroker slave = slaveHost().broker;
        if (slave == null) {
            return;
        }
        if (master == null) {
            if (setup.replication() == Setup.Replication.ACTING && slave.role().equals(Role.SLAVE)) {
                checkLog(slave);
                slave.become(Role.ACTING_MASTER);
            }
            return;
        }
        if (slave.host.link == Host.Link.UP) {
            int common = commonLength(master.store, slave.store);
            slave.store.truncate(common);
            slave.store.log.addAll(master.store.log.subList(common, master.store.readable));
            slave.store.readable = slave.store.log.size();
        }
        // Offsets travel on another connection than messages, so they can overtake them.
        long age = millis - Math.max(slave.startMillis, master.startMillis);
        if (slave.host.link != Host.Link.DOWN && age % COPY_MILLIS == FIRST_COPY_MILLIS) {
            trace(() -> slave.host.name + " copies the offsets");
            Set<String> leftOver = new HashSet<>(slave.tables.twin.keySet());
            leftOver.addAll(slave.tables.own.keySet());
            leftOver.removeIf(row -> !RowNames.isReplicated(row));
            leftOver.removeAll(master.tables.twin.keySet());
            oracle.lost(leftOver);
            leftOver.forEach(row -> slave.tables
                    .twin
                    .getOrDefault(row, Map.of())
                    .keySet()
                    .forEach(queueId -> slave.store.movedBack.add(Position.of(row, queueId))));
            slave.store.movedBack.addAll(master.store.movedBack);
            slave.tables.putAll(master.tables);
            copiedMillis = millis;
            slave.save();
            slave.delays.table = master.delays.table;
            slave.delays.save();
        }
    }
}
