package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.sync.lineage.TableMark;
import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.DelayLevels;
import io.tidemark.broker.sync.port.MessageLog;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.port.OwnService;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.port.StoreFiles;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.wire.Tidemark;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** One process of a broker, with its timers and its plug-in. It also keeps the table of its stock twin. */
final class SimulatedBroker implements Broker, BrokerOffsets {
    private static final int ATTACH_TIMEOUT_MILLIS = 2_000;
    private static final int SAVE_MILLIS = 5_000;
    private static final int SAVE_DELAYS_MILLIS = 10_000;
    private static final int FLUSH_MILLIS = 10_000;
    private static final int FIRST_FLUSH_MILLIS = 2_000;
    static final int TRANSIENT_MILLIS = 1_200;
    private static final int STEPS_MAX = 8;
    /** The queue id of the branch in the mark's row. No topic has such a queue. */
    private static final int BRANCH_FIELD = 2;

    final Host host;
    final Store store;
    final Tables tables;
    /** Null unless the broker has the current jar. */
    final @Nullable Replicator plugin;

    final SimulatedDelayLevels delays;
    final SimulatedRetries retries;

    /** The writes of a master's own services that this broker found in its log as a slave. Tests set it. */
    long uncopiedWrites;

    final boolean observes;
    final boolean startedEmpty;
    /** The {@link Protection#era} in which the process started. */
    final int startEra;

    final SimulatedConsumers consumers;

    /** The rows that were copied from another broker, until the plug-in asks for them. */
    final Set<String> copied = new HashSet<>();

    long startMillis;
    boolean paused;

    /** Whether this master has lost its controller, and its slaves have disconnected for an election. */
    boolean deposed;

    /** From when the plug-in has had the time to reconnect to Tidemark. */
    long contactMillis;

    /** The master that this process last replicated from. */
    @Nullable
    String masterAddress;

    boolean hasSentNotice;
    Duty duty = new Duty(0, 0);

    private final World world;
    private final SimulatedLog log;
    private final SimulatedFiles files;
    private final SimulatedEnvironment environment;
    private final boolean hasReleasedJar;
    private final boolean ranWithoutPlugin;
    private @Nullable ReleasedPlugin released;
    private Role role = Role.STARTING;

    private long epoch;
    private long cut;
    private long nextStepMillis;
    private long nextFollowMillis;

    /** For how long the plug-in's current call would have waited for the network. */
    private long blockedMillis;

    SimulatedBroker(World world, Host host) {
        this.world = world;
        this.host = host;
        this.store = host.store;
        this.tables = store.load();
        this.startedEmpty = tables.own.isEmpty();
        this.startEra = world.oracle.protection.era;
        this.startMillis = world.millis;
        this.observes = host.jar == Host.Jar.OBSERVING;
        this.consumers = new SimulatedConsumers(world, this);
        this.delays = new SimulatedDelayLevels(world, store);
        this.retries = new SimulatedRetries(world, this);
        this.log = new SimulatedLog(
                store, world.setup, () -> world.replicas.replicatedEnd(this), () -> interfere("flushes the log"));
        this.files = new SimulatedFiles(store, world.setup);
        this.environment = new SimulatedEnvironment(world, host);
        this.hasReleasedJar = host.jar == Host.Jar.RELEASED;
        this.ranWithoutPlugin = !store.recordFollowsLastStart;
        Mode mode = observes ? Mode.OBSERVE : world.setup.strict() ? Mode.STRICT : Mode.FULL;
        this.plugin = host.jar != Host.Jar.CURRENT && !observes
                ? null
                : new Replicator(
                        world.fault == null ? this : world.fault.wrap(Broker.class, this),
                        this::connect,
                        ATTACH_TIMEOUT_MILLIS,
                        mode,
                        environment,
                        environment);
        store.startedWithoutJar |= plugin == null;
        store.replaced |= host.jar == Host.Jar.NONE && !startedEmpty;
        store.ranWithoutTidemark |= plugin == null;
        tables.ancestry.era = plugin == null || store.replaced ? Ancestry.FOREIGN : tables.ancestry.era;
        store.recordFollowsLastStart = hasReleasedJar && !ranWithoutPlugin;
        store.record = hasReleasedJar ? ReleasedPlugin.RECORD : store.record;
    }

    /** Reports that the plug-in does something that a stock broker would not. */
    void interfere(String action) {
        if (observes) {
            world.fail(new Violation(Violation.Kind.OBSERVER_INTERFERES, "an observer " + action));
        }
    }

    private Tidemark connect() {
        return world.tidemark.connect(this);
    }

    /** Makes the calling thread of the plug-in lose some time. */
    void block(int millis) {
        blockedMillis += millis;
    }

    void becomeMaster(long newEpoch) {
        epoch = newEpoch;
        become(Role.master(newEpoch));
        released = hasReleasedJar ? new ReleasedPlugin(this, connect(), environment, ranWithoutPlugin) : null;
        runReleased();
    }

    void become(Role next) {
        world.trace(() -> host.name + " has " + next);
        boolean wasSlave = isSlave();
        role = next;
        cut = store.readable;
        deposed = false;
        // The end of a term closes its connections, which ends the requests that wait.
        nextStepMillis = world.millis;
        nextFollowMillis = world.millis;
        released = null;
        world.oracle.stock.findStrays(this);
        world.oracle.protection.roleChanged(this, wasSlave);
        if (next.equals(Role.SLAVE)) {
            delays.stop();
            retries.stop();
        } else {
            delays.start(next.equals(Role.ACTING_MASTER));
            retries.start(next.equals(Role.ACTING_MASTER));
        }
        if (plugin != null) {
            BrokerFault.survives(plugin::tick);
        }
        if (delays.isHeld()) {
            interfere("holds delayed messages");
        }
    }

    boolean isMaster() {
        return !role.equals(Role.SLAVE) && !role.equals(Role.ACTING_MASTER);
    }

    boolean isSlave() {
        return role.equals(Role.SLAVE);
    }

    /** Runs the broker's timers and the plug-in's threads for one slice of time. */
    void run() {
        long age = world.millis - startMillis;
        if (!world.setup.transientPool() || age % TRANSIENT_MILLIS == 0) {
            store.readable = store.log.size();
        }
        if (age % FLUSH_MILLIS == FIRST_FLUSH_MILLIS) {
            store.flushed = store.readable;
        }
        if (age % SAVE_MILLIS == 0) {
            save();
        }
        if (age % SAVE_DELAYS_MILLIS == 0 && !role.equals(Role.SLAVE)) {
            delays.save();
        }
        delays.run(this);
        retries.run();
        if (age % 1_000 == 0) {
            runReleased();
        }
        if (plugin != null) {
            BrokerFault.survives(plugin::tick);
            BrokerFault.survives(plugin::recordSaves);
            nextFollowMillis = runThread(plugin::follow, nextFollowMillis);
            nextStepMillis = runThread(plugin::step, nextStepMillis);
            BrokerFault.survives(plugin::recordSaves);
            if (world.setup.bug() == Setup.Bug.CLAMP_SAVED && isMaster()) {
                Position.GROUPS.forEach(group -> plugin.events().beforePop(RowNames.of(Position.TOPIC, group)));
            }
        }
    }

    /** Runs one of the plug-in's threads if it is due, and returns when it is due again. */
    private long runThread(LongSupplier step, long dueMillis) {
        long nextMillis = dueMillis;
        for (int steps = 0; steps < STEPS_MAX && nextMillis <= world.millis; steps++) {
            blockedMillis = 0;
            long pauseMillis = step.getAsLong();
            nextMillis = world.millis + blockedMillis + pauseMillis;
        }
        return nextMillis;
    }

    private void runReleased() {
        if (released != null) {
            world.trace(() -> host.name + ": the released plug-in runs");
            store.recordFollowsLastStart = true;
            released.run(epoch);
        }
    }

    void stop() {
        store.readable = store.log.size();
        store.flushed = store.readable;
        paused = false;
        world.replicas.drain(this);
        world.oracle.protection.mayRun(this);
        runReleased();
        if (plugin != null) {
            plugin.stop();
            plugin.finish();
        }
        delays.save();
        save();
    }

    @Override
    public Role role() {
        return role;
    }

    @Override
    public String address() {
        return host.name + "-" + host.address + ":10911";
    }

    @Override
    public String cluster() {
        return host.cluster;
    }

    @Override
    public BrokerOffsets offsets() {
        return this;
    }

    @Override
    public MessageLog log() {
        return log;
    }

    @Override
    public StoreFiles files() {
        return files;
    }

    @Override
    public DelayLevels delayLevels() {
        return delays;
    }

    @Override
    public List<OwnService> ownServices() {
        return List.of(retries);
    }

    @Override
    public long ownRepeats() {
        return uncopiedWrites;
    }

    @Override
    public long takeLogEnd() {
        return cut;
    }

    @Override
    public boolean followsOtherThan(String address) {
        return masterAddress != null && !masterAddress.equals(address);
    }

    @Override
    public boolean hasLocalPopRecords() {
        return false;
    }

    @Override
    public Map<String, Map<Integer, Long>> rows() {
        return tables.own;
    }

    @Override
    public void commit(String row, int queueId, long offset) {
        interfere("commits");
        consumers.committing(Position.of(row, queueId));
        tables.putOwn(Position.of(row, queueId), offset, store);
    }

    @Override
    public boolean replace(String row, @Nullable Map<Integer, Long> expected, Map<Integer, Long> next) {
        Map<Integer, Long> fields = new ConcurrentHashMap<>(next);
        if (world.setup.bug() == Setup.Bug.MARKS_COMPARED_ACROSS_BRANCHES) {
            fields.put(BRANCH_FIELD, 0L);
        }
        tables.own.put(row, fields);
        return true;
    }

    @Override
    public Set<String> takeCopied() {
        Set<String> names = Set.copyOf(copied);
        copied.clear();
        return names;
    }

    @Override
    public void remove(String row) {
        interfere("deletes");
        tables.own.remove(row);
        consumers.assigned.keySet().removeIf(key -> key.startsWith(row + "/"));
    }

    @Override
    public SimulatedConsumers consumers() {
        return consumers;
    }

    @Override
    public void flush() {
        persist();
    }

    @Override
    public void persist() {
        interfere("saves the offsets");
        save();
    }

    /** Lets RocketMQ read the table for a save. The process can die before it writes the file. */
    void beginSave() {
        if (plugin != null) {
            BrokerFault.survives(() -> plugin.beforeSave(
                    () -> world.setup.bug() == Setup.Bug.SAVE_NOT_ANNOUNCED ? Map.of() : toSave().own));
        }
    }

    void save() {
        beginSave();
        store.save(toSave());
    }

    private Tables toSave() {
        Tables file = tables.copy();
        if (plugin != null) {
            file.own.computeIfPresent(TableMark.ROW, (name, mark) -> TableMark.asSaved(mark));
        }
        return file;
    }
}
