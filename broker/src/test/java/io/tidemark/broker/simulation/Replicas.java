package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.port.MessageLog;
import io.tidemark.broker.sync.port.Role;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** RocketMQ's replication from a master to its slaves: the log in every slice, and the offsets on a timer. */
final class Replicas {
    static final int FIRST_COPY_MILLIS = 3_000;
    static final int COPY_MILLIS = 12_000;

    /** The timeout of a slave's request for its master's offsets. */
    private static final int REQUEST_MILLIS = 3_000;

    /** A slave may take this long to report for the first time, so a shorter stall is healthy. */
    private static final int STALL_MILLIS = 5_000;
    /** How long a master may take to see that a stall has ended. */
    private static final int RECOVERY_MILLIS = 2_000;

    /** A request for offsets that waits for a paused master. */
    private record Request(SimulatedBroker from, SimulatedBroker to, long deadlineMillis) {}

    private final World world;
    private final Map<Host, Long> stalledMillis = new HashMap<>();
    private @Nullable Request request;

    /** When a slave last did not receive its master's messages. */
    private long disturbedMillis = Long.MIN_VALUE;

    private long longStallMillis = Long.MIN_VALUE;

    Replicas(World world) {
        this.world = world;
    }

    boolean isConnected(Host slave, SimulatedBroker master) {
        return master.host.equals(world.masterHost)
                && !master.deposed
                && slave.broker != null
                && slave.broker.isSlave()
                && slave.link != Host.Link.DOWN;
    }

    private boolean receives(Host slave, SimulatedBroker master) {
        return isConnected(slave, master) && slave.link == Host.Link.UP && !Objects.requireNonNull(slave.broker).paused;
    }

    /** Whether any broker of the set runs as master or acting master. */
    boolean hasMaster() {
        for (Host host : world.slaveHosts) {
            if (host.broker != null && !host.broker.isSlave()) {
                return true;
            }
        }
        return world.masterHost.broker != null;
    }

    /** Whether a slave receives a master's messages. */
    boolean keepUpWith(SimulatedBroker master) {
        for (Host slave : world.slaveHosts) {
            if (receives(slave, master)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a master may be waiting for a slave that has stalled or has just left. */
    boolean mayDelay(SimulatedBroker master) {
        return master.isMaster() && disturbedMillis >= world.millis - Protection.SEND_MILLIS;
    }

    boolean hasJustStalled() {
        return longStallMillis >= world.millis - RECOVERY_MILLIS;
    }

    private long longestStallMillis() {
        return stalledMillis.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    /** Returns the number of a broker's messages that its fastest slave has. */
    long replicatedEnd(SimulatedBroker broker) {
        long end = broker.isMaster() ? MessageLog.NONE : broker.store.readable;
        for (Host slave : world.slaveHosts) {
            if (isConnected(slave, broker)) {
                end = Math.max(end, broker.store.commonLength(slave.store));
            }
        }
        return end;
    }

    /** Replicates for one slice of time. */
    void run() {
        SimulatedBroker master = world.masterHost.broker;
        for (Host host : world.slaveHosts) {
            SimulatedBroker slave = host.broker;
            boolean connected = master != null && isConnected(host, master);
            boolean stalled = master != null && connected && !receives(host, master);
            stalledMillis.put(host, stalled ? stalledMillis.getOrDefault(host, 0L) + World.SLICE_MILLIS : 0);
            if (slave != null && !slave.paused && master != null && connected && !master.paused) {
                replicate(master, slave);
            }
        }
        longStallMillis = longestStallMillis() > STALL_MILLIS ? world.millis : longStallMillis;
        if (master != null && !keepUpWith(master) && (master.deposed || longestStallMillis() > 0)) {
            disturbedMillis = world.millis;
        }
    }

    /** Lets a slave act as master if there is none. */
    void chooseActingMaster() {
        for (Host host : world.slaveHosts) {
            if (world.setup.replication() == Setup.Replication.ACTING
                    && host.broker != null
                    && !host.broker.paused
                    && !hasMaster()) {
                host.broker.become(Role.ACTING_MASTER);
            }
        }
    }

    /** Sends a stopping master's last messages. */
    void drain(SimulatedBroker master) {
        for (Host host : world.slaveHosts) {
            if (host.broker != null) {
                sendLog(master, host.broker);
            }
        }
    }

    private void sendLog(SimulatedBroker master, SimulatedBroker slave) {
        if (receives(slave.host, master)) {
            slave.masterAddress = master.address();
            int common = master.store.commonLength(slave.store);
            slave.duty.receivedMillis = common < master.store.readable ? world.millis : slave.duty.receivedMillis;
            slave.store.truncate(common);
            slave.store.log.addAll(master.store.log.subList(common, master.store.readable));
            slave.store.readable = slave.store.log.size();
            world.oracle.protection.slaves.replicated(slave, false);
        }
    }

    private void replicate(SimulatedBroker master, SimulatedBroker slave) {
        sendLog(master, slave);
        // Offsets travel on another connection than messages, so they can overtake them.
        long age = world.millis - Math.max(slave.startMillis, master.startMillis);
        if (age % COPY_MILLIS != FIRST_COPY_MILLIS) {
            return;
        }
        // RocketMQ 5.5.0 fails to copy only the consumer offsets.
        slave.delays.table = master.delays.table;
        slave.delays.save();
        if (world.setup.copies()) {
            copyOffsets(master, slave);
            world.oracle.protection.slaves.replicated(slave, true);
        }
    }

    private void copyOffsets(SimulatedBroker from, SimulatedBroker to) {
        world.trace(() -> to.host.name + " copies the offsets of " + from.host.name);
        Tables copy = from.tables.copy();
        world.oracle.resets.copying(from, copy, to.host);
        world.oracle.stock.copying(copy, to.tables);
        to.tables.putAll(copy);
        to.copied.addAll(copy.own.keySet());
        to.tables.ancestry.era = to.plugin == null ? Ancestry.FOREIGN : to.tables.ancestry.era;
        to.save();
    }

    /** Lets a slave ask a paused master for its offsets. A promotion does not cancel that request. */
    void requestCopy(SimulatedBroker master, SimulatedBroker slave) {
        if (world.setup.copies() && isConnected(slave.host, master)) {
            request = new Request(master, slave, world.millis + REQUEST_MILLIS);
        }
    }

    /** Lets a broker that wakes from a pause respond to the request for its offsets. */
    void resumed(SimulatedBroker broker) {
        Request waiting = request;
        if (waiting != null && waiting.from.equals(broker)) {
            request = null;
            if (world.millis < waiting.deadlineMillis
                    && waiting.to.equals(world.masterHost.broker)
                    && !waiting.to.paused) {
                copyOffsets(broker, waiting.to);
                waiting.to.retries.loaded();
                world.oracle.stock.findStrays(waiting.to);
                world.oracle.protection.copiedLate(broker, waiting.to);
                world.oracle.protection.doubts.gaveLateCopy(broker);
            }
        }
    }
}
