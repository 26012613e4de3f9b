package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.Broker;
import io.tidemark.broker.sync.BrokerOffsets;
import io.tidemark.broker.sync.DelayLevels;
import io.tidemark.broker.sync.MessageLog;
import io.tidemark.broker.sync.Mode;
import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.sync.Role;
import io.tidemark.broker.sync.RowNames;
import io.tidemark.broker.sync.StoreFiles;
import io.tidemark.broker.wire.Tidemark;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One process of a broker, with its timers and its plug-in. It also keeps the table of its stock twin. */
final class SimulatedBroker implements Broker, BrokerOffsets {
    private static final int ATTACH_TIMEOUT_MILLIS = 2_000;
    private static final int SAVE_MILLIS = 5_000;
    private static final int SAVE_DELAYS_MILLIS = 10_000;
    private static final int FLUSH_MILLIS = 10_000;
    private static final int TRANSIENT_MILLIS = 1_200;
    private static final int STEPS_MAX = 8;
    /** The queue id of the branch in the mark's row. No topic has such a queue. */
    private static final int BRANCH_FIELD = 2;

    final Host host;
    final Store store;
    final Tables tables;
    /** Null unless the broker has the current jar. */
    final @Nullable Replicator plugin;

    final SimulatedDelayLevels delays;
    final boolean observes;
    final Set<Position> pendingResets = new HashSet<>();
    long startMillis;

    private final World world;
    private final SimulatedLog log;
    private final SimulatedFiles files;
    private final SimulatedEnvironment environment;
    private final boolean hasReleasedJar;
    private final boolean ranWithoutPlugin;
    private @Nullable ReleasedPlugin released;
    private Role role = Role.STARTING;
    /** A stated limit: a slave whose table lacks one of Tidemark's resets applies all that Tidemark still holds. */
    private boolean tookOverWithoutReset;

    private long epoch;
    private long cut;
    private long nextStepMillis;

    SimulatedBroker(World world, Host host) {
        this.world = world;
        this.host = host;
        this.store = host.store;
        this.tables = store.load();
        this.startMillis = world.millis;
        this.observes = host.jar == Host.Jar.OBSERVING;
        this.delays = new SimulatedDelayLevels(world, store);
        this.log = new SimulatedLog(
                store, world.setup, () -> world.replicatedEnd(this), () -> interfere("flushes the log"));
        this.files = new SimulatedFiles(store, world.setup);
        this.environment = new SimulatedEnvironment(world, host);
        this.hasReleasedJar = host.jar == Host.Jar.RELEASED;
        this.ranWithoutPlugin = !store.recordFollowsLastStart;
        Mode mode = observes ? Mode.OBSERVE : world.setup.strict() ? Mode.STRICT : Mode.FULL;
        this.plugin = host.jar != Host.Jar.CURRENT && !observes
                ? null
                : new Replicator(this, this::connect, ATTACH_TIMEOUT_MILLIS, mode, environment, environment);
        store.recordFollowsLastStart = hasReleasedJar && !ranWithoutPlugin;
        store.record = hasReleasedJar ? ReleasedPlugin.RECORD : store.record;
    }

    /** Reports that the plug-in does something that a stock broker would not. */
    void interfere(String action) {
        if (observes) {
            throw new Oracle.Violation("an observer " + action);
        }
    }

    private Tidemark connect() {
        return world.tidemark.connect(
                store, millis -> nextStepMillis = Math.max(nextStepMillis, world.millis) + millis);
    }

    void becomeMaster(long newEpoch) {
        epoch = newEpoch;
        become(Role.master(newEpoch));
        released = hasReleasedJar ? new ReleasedPlugin(this, connect(), environment, ranWithoutPlugin) : null;
        runReleased();
    }

    void become(Role next) {
        role = next;
        cut = store.readable;
        tookOverWithoutReset = isReplica()
                && world.tidemark.changes.entrySet().stream()
                        .anyMatch(change -> !tables.hasReset(
                                change.getKey(), change.getValue().id()));
        released = null;
        pendingResets.clear();
        world.oracle.allowForLuck(tables, store);
        if (next.equals(Role.SLAVE)) {
            delays.stop();
        } else {
            delays.start(next.equals(Role.ACTING_MASTER));
        }
        if (plugin != null) {
            plugin.tick();
        }
        if (delays.isHeld()) {
            interfere("holds delayed messages");
        }
    }

    boolean isMaster() {
        return !role.equals(Role.SLAVE) && !role.equals(Role.ACTING_MASTER);
    }

    boolean isAttached() {
        Map<String, String> status = plugin == null ? Map.of() : plugin.statusFields();
        return "ATTACHED".equals(status.get("tidemarkState")) && !"-1".equals(status.get("tidemarkLastWriteAgeMillis"));
    }

    /** Runs the broker's timers and the plug-in's threads for one slice of time. */
    void run() {
        long age = world.millis - startMillis;
        if (!world.setup.transientPool() || age % TRANSIENT_MILLIS == 0) {
            store.readable = store.log.size();
        }
        if (age % FLUSH_MILLIS == 0) {
            store.flushed = store.readable;
        }
        if (age % SAVE_MILLIS == 0) {
            save();
        }
        if (age % SAVE_DELAYS_MILLIS == 0 && !role.equals(Role.SLAVE)) {
            delays.save();
        }
        delays.run();
        if (age % 1_000 == 0) {
            runReleased();
        }
        if (plugin != null) {
            plugin.tick();
            plugin.recordSave();
            if (world.tidemark.isUp()) {
                plugin.follow();
            }
            for (int steps = 0; steps < STEPS_MAX && nextStepMillis <= world.millis; steps++) {
                long pauseMillis = plugin.step();
                nextStepMillis = Math.max(nextStepMillis, world.millis) + pauseMillis;
            }
            plugin.recordSave();
            if (world.setup.bug() == Setup.Bug.CLAMP_SAVED && isMaster()) {
                Position.GROUPS.forEach(group -> plugin.beforePop(RowNames.of(Position.TOPIC, group)));
            }
        }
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
        runReleased();
        if (plugin != null) {
            plugin.stop();
            plugin.finish();
        }
        delays.save();
        save();
        if (plugin != null) {
            plugin.recordSave();
        }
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
    public long takeCut() {
        return cut;
    }

    @Override
    public boolean isReplica() {
        return world.setup.replication() != Setup.Replication.NONE;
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
        if (RowNames.isReplicated(row)) {
            interfere("commits");
        }
        boolean forgetsBranch =
                world.setup.bug() == Setup.Bug.MARKS_COMPARED_ACROSS_BRANCHES && queueId == BRANCH_FIELD;
        Tables.put(tables.own, Position.of(row, queueId), forgetsBranch ? 0 : offset);
        if (RowNames.isReplicated(row) && !store.log.isEmpty()) {
            tables.dependencies.put(row, store.log.get(store.log.size() - 1));
        }
    }

    @Override
    public void remove(String row) {
        interfere("deletes");
        tables.own.remove(row);
        pendingResets.removeIf(position -> position.row().equals(row));
        if (RowNames.topic(row).equals(Position.TOPIC)) {
            Position.ofGroup(RowNames.group(row)).forEach(position -> passToTwin(position, null));
        }
    }

    @Override
    public void reset(String row, Map<Integer, Long> offsets) {
        interfere("resets");
        offsets.forEach((queueId, offset) -> {
            Position position = Position.of(row, queueId);
            Tables.put(tables.own, position, offset);
            pendingResets.add(position);
            passToTwin(position, offset);
        });
    }

    /** The twin gets a change that was made in Tidemark when the broker does, but only once and only on the right log. */
    private void passToTwin(Position position, @Nullable Long offset) {
        SimulatedTidemark.Change change = world.tidemark.changes.get(position);
        if (change != null
                && (!tables.hasReset(position, change.id()) || tookOverWithoutReset)
                && change.logs().stream().anyMatch(log -> log.isEmpty() || store.log.contains(log.get(0)))) {
            world.oracle.reset(tables, store, position, offset, change.id());
        }
    }

    @Override
    public boolean isResetPending(String row, int queueId) {
        return pendingResets.contains(Position.of(row, queueId));
    }

    @Override
    public void cancelReset(String row, int queueId) {
        pendingResets.remove(Position.of(row, queueId));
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

    void save() {
        store.save(tables);
    }
}
