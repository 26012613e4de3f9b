package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.FakeConsumers;
import io.tidemark.broker.sync.port.Client;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Plays resets of a group with up to two running consumers in a {@link World}. An event that is impossible at its time does nothing. */
final class ResetSimulation {
    static final String GROUP = Position.FROM_FIRST;
    private static final List<Position> POSITIONS = Position.ofGroup(GROUP);
    private static final List<RunningConsumer.Kind> KINDS = List.of(RunningConsumer.Kind.values());
    private static final int FIRST_MESSAGES = 40;

    /** Longer than a heartbeat, a rebalance and the grace period of a consumer that ignores a reset. */
    private static final int FINALE_SECONDS = 100;

    /** One thing that happens. */
    record Step(Action action, int amount) {
        @Override
        public String toString() {
            return action + " " + amount;
        }
    }

    /** Where the amount selects a consumer, it does so by being even or odd. */
    enum Action {
        /** The amount is in slices of 100 ms. */
        PASS,
        PRODUCE,
        /** The amount is the target, in percent of each queue. */
        RESET,
        RESET_BY_TOOL,
        /** Also restarts a consumer that runs. The amount is also its heartbeat's delay in seconds, and ten times it its seek in percent. */
        START_CONSUMER,
        /** Stops all consumers, and starts one of the kind with this number, which the group keeps. */
        SWITCH,
        STOP_CONSUMER,
        KILL_CONSUMER,
        /** The consumer's connection closes, and its next heartbeat is late. */
        RECONNECT,
        BLOCK,
        SLOW_DOWN,
        /** Also ends a slowdown. */
        UNBLOCK,
        /** The consumer reads its backlog from the slave, also while the master runs. */
        PREFER_SLAVE,
        /** A monitoring tool reads the offsets. */
        QUERY,
        STOP_BROKER,
        KILL_BROKER,
        /** Starts all brokers. */
        START_BROKER,
        PROMOTE,
        TIDEMARK_DOWN,
        TIDEMARK_UP
    }

    final ResetSetup setup;
    final World world;
    final ResetOracle oracle;
    private final Map<Integer, RunningConsumer> consumers = new TreeMap<>();
    private RunningConsumer.Kind kind;
    private final Client monitor =
            new Client(new FakeConsumers.Link("monitor", false), null, Client.Style.UNKNOWN, Client.Language.JAVA);

    /** Starts a site whose group has read half of its messages. */
    ResetSimulation(ResetSetup setup, @Nullable List<String> trace) {
        this.setup = setup;
        this.kind = setup.kind();
        this.world = new World(
                setup.replication() == Setup.Replication.NONE ? Setup.PLAIN : Setup.PLAIN.with(setup.replication()),
                trace);
        this.oracle = new ResetOracle(this);
        world.warnings = oracle::warned;
        startBrokers();
        SimulatedBroker master = Objects.requireNonNull(world.masterHost.broker);
        new Clients(world).produce(master, FIRST_MESSAGES);
        POSITIONS.forEach(position -> master.tables.putOwn(position, FIRST_MESSAGES / 2, master.store));
        pass(60);
    }

    /** Returns the broker to which the consumers send their requests: the master, or else its slave. */
    @Nullable
    SimulatedBroker route() {
        List<SimulatedBroker> brokers = world.brokers();
        return brokers.isEmpty() ? null : brokers.get(0);
    }

    /** Whether both consumers have a position's queue. */
    boolean isShared(Position position) {
        return consumers.size() > 1
                && consumers.values().stream().allMatch(consumer -> consumer.queues.containsKey(position.queueId()));
    }

    /** A slave with a controller takes commits and queries, but serves no pulls. */
    boolean servesPulls(SimulatedBroker broker) {
        return broker.isMaster() || setup.replication() != Setup.Replication.CONTROLLER;
    }

    /** Returns the broker that serves a pull. */
    ConsumerRequests pullsFrom(ConsumerRequests route, boolean prefersSlave, Position position, long offset) {
        return world.brokers().stream()
                .filter(broker -> prefersSlave && broker.isSlave() && servesPulls(broker))
                .map(ConsumerRequests::new)
                .filter(slave -> slave.end(position) > offset + ConsumerRequests.BATCH)
                .findFirst()
                .orElse(route);
    }

    /** @throws Violation if the plug-in breaks a promise */
    void play(List<Step> steps) {
        for (Step step : steps) {
            world.trace(step::toString);
            play(step.action, step.amount);
            oracle.check();
            world.throwIfFailed();
        }
        finish();
    }

    private void play(Action action, int amount) {
        SimulatedBroker master = world.masterHost.broker;
        RunningConsumer consumer = consumers.get(amount % 2);
        switch (action) {
            case PASS -> pass(amount);
            case PRODUCE -> {
                if (master != null) {
                    new Clients(world).produce(master, amount);
                    // The model of running consumers has no lost messages.
                    pass(3);
                }
            }
            case RESET -> resetInTidemark(amount);
            case RESET_BY_TOOL -> resetByTool(amount);
            case START_CONSUMER -> startConsumer(amount, kind);
            case SWITCH -> {
                List.of(0, 1).forEach(slot -> stopConsumer(slot, amount % 2 == 0));
                kind = setup.supported(KINDS.get(amount % KINDS.size()));
                startConsumer(amount, kind);
            }
            case SLOW_DOWN, PREFER_SLAVE -> {
                if (consumer != null) {
                    consumer.isSlow |= action == Action.SLOW_DOWN;
                    consumer.prefersSlave |= action == Action.PREFER_SLAVE;
                }
            }
            case STOP_CONSUMER, KILL_CONSUMER -> stopConsumer(amount, action == Action.STOP_CONSUMER);
            case RECONNECT -> {
                if (consumer != null) {
                    consumer.reconnect(1_000 * amount);
                }
            }
            case BLOCK, UNBLOCK -> {
                if (consumer != null) {
                    block(consumer, action == Action.BLOCK);
                }
            }
            case QUERY -> {
                SimulatedBroker broker = route();
                if (broker != null) {
                    POSITIONS.forEach(position -> new ConsumerRequests(broker).query(monitor, position, offset -> {}));
                }
            }
            case STOP_BROKER -> world.stop(world.masterHost);
            case KILL_BROKER -> world.end(world.masterHost, world.masterHost.store.readable);
            case START_BROKER -> startBrokers();
            case PROMOTE -> {
                if (setup.replication() == Setup.Replication.CONTROLLER && master == null) {
                    world.promote(world.slaveHosts.get(0));
                    configureBrokers();
                }
            }
            case TIDEMARK_DOWN -> world.tidemark.enter(SimulatedTidemark.State.DOWN, 0);
            case TIDEMARK_UP -> world.tidemark.enter(SimulatedTidemark.State.UP, 0);
        }
    }

    private static void block(RunningConsumer consumer, boolean isBlocked) {
        consumer.isBlocked = isBlocked;
        consumer.isSlow &= isBlocked;
        consumer.queues.values().forEach(queue -> queue.isStuck = isBlocked);
    }

    private void pass(int slices) {
        for (int slice = 0; slice < slices; slice++) {
            consumers.values().forEach(RunningConsumer::run);
            world.passSlice();
            oracle.passed();
            oracle.check();
        }
    }

    private void startBrokers() {
        world.replicaSet().forEach(world::start);
        configureBrokers();
    }

    private void configureBrokers() {
        for (SimulatedBroker broker : world.brokers()) {
            broker.consumers.usesServerSide = setup.release() == ResetSetup.Release.SERVER_SIDE;
            broker.consumers.canAssign = setup.release() != ResetSetup.Release.V4_9;
            var early = Objects.requireNonNull(broker.plugin).events().resets().early;
            if (setup.bug() == ResetSetup.Bug.EARLY_COMMIT_COUNTS && broker.isMaster()) {
                early.stop();
            } else if (setup.bug() == ResetSetup.Bug.SLAVE_KEEPS_HOLD) {
                early.setSlave(null);
            }
        }
    }

    private void startConsumer(int amount, RunningConsumer.Kind kind) {
        // A job that assigns its queues has them all.
        int slot = kind.assigns() ? 0 : amount;
        stopConsumer(slot, true);
        RunningConsumer consumer = new RunningConsumer(this, kind, 10 * amount);
        consumers.put(slot % 2, consumer);
        oracle.hadDissenter |= kind.dissents();
        consumer.run();
        consumer.heartbeatMillis = 1_000 * (amount < 6 ? 0 : 3 * amount);
    }

    private void stopConsumer(int amount, boolean isClean) {
        RunningConsumer consumer = consumers.remove(amount % 2);
        if (consumer != null) {
            consumer.stop(isClean);
        }
    }

    private long target(Position position, int percent) {
        return world.masterHost.store.queue(position).size() * (long) percent / 100;
    }

    private void resetInTidemark(int percent) {
        for (Position position : POSITIONS) {
            if (world.tidemark.isUp()) {
                world.tidemark.reset(position, target(position, percent));
                oracle.reset(position, target(position, percent), null);
            }
        }
    }

    /** Only a clock could order the tool's reset and one that is on its way from Tidemark, so the operator waits for that. */
    private void resetByTool(int percent) {
        SimulatedBroker master = world.masterHost.broker;
        if (master != null
                && oracle.isSettled()
                && new ConsumerRequests(master).hasLoaded()
                && (master.consumers.usesServerSide || !master.consumers.registered.isEmpty())) {
            Map<Integer, Long> targets = new TreeMap<>();
            for (Position position : POSITIONS) {
                targets.put(position.queueId(), target(position, percent));
                oracle.reset(position, target(position, percent), master);
            }
            new ConsumerRequests(master).resetByTool(POSITIONS.get(0).row(), targets, world.newId());
        }
    }

    /** Heals the site. Its consumers must follow, a new one must find their progress, and no offset may stay frozen or held. */
    private void finish() {
        world.trace(() -> "the site is healed");
        play(Action.TIDEMARK_UP, 0);
        startBrokers();
        consumers.values().forEach(consumer -> block(consumer, false));
        pass(10 * (FINALE_SECONDS + 10 * setup.otherPauses()) / 2);
        play(Action.PRODUCE, 1);
        pass(10 * (FINALE_SECONDS + 10 * setup.otherPauses()) / 2);
        consumers.values().forEach(oracle::requireFollowed);
        world.throwIfFailed();
        List.of(0, 1).forEach(slot -> stopConsumer(slot, false));
        startConsumer(0, kind.pops() ? kind : RunningConsumer.Kind.PUSH);
        pass(70 + world.masterHost.store.queue(POSITIONS.get(0)).size());
        world.throwIfFailed();
        for (Position position : POSITIONS) {
            long end = world.masterHost.store.queue(position).size();
            if (world.tidemark.offset(position) != end || world.tidemark.isHeld(position)) {
                throw new Violation(
                        Violation.Kind.REPEATS,
                        "Tidemark still holds " + position + ", or has " + world.tidemark.offset(position) + " for "
                                + end);
            }
        }
    }
}
