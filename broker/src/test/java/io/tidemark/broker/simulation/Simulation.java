package io.tidemark.broker.simulation;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Plays events in a {@link World}. */
final class Simulation {
    private static final int HOUR_MILLIS = 3_600_000;
    /** A lineage has a limited number of branches, and each new master adds up to two. */
    private static final int TAKEOVERS_MAX = 3;

    final World world;

    private final Clients clients;
    private int takeovers;

    /** Starts the replica set. */
    Simulation(Setup setup, @Nullable List<String> trace) {
        world = new World(setup, trace);
        clients = new Clients(world);
        world.start(world.masterHost);
        world.start(world.slaveHost());
        world.pass(500);
    }

    /** @throws Oracle.Violation if a consumer does worse than its stock twin, or the plug-in has an internal error */
    Simulation play(List<Event> events) {
        for (Event event : events) {
            world.trace(event::toString);
            play(event);
            if (!world.errors.isEmpty()) {
                Throwable error = world.errors.get(0);
                throw new Oracle.Violation("internal error: " + error + " at " + error.getStackTrace()[0]);
            }
        }
        return this;
    }

    private void play(Event event) {
        Host host = switch (event.target()) {
            case MASTER -> world.masterHost;
            case SLAVE -> world.slaveHost();
            case OTHER -> world.otherHost();
        };
        Oracle oracle = world.oracle;
        boolean routine = event.kind().severity == Event.Severity.ROUTINE || event.kind() == Event.Kind.SET_CLOCK;
        oracle.expectsProgress &= routine && event.target() != Event.Target.OTHER;
        SimulatedTidemark tidemark = world.tidemark;
        String group = Position.GROUPS.get(event.group());
        switch (event.kind()) {
            case PASS -> world.pass((long) event.amount() * World.SLICE_MILLIS);
            case CONSUME -> consume(host, event, Clients.Commit.WITH_PULL);
            case CONSUME_AND_COMMIT -> consume(host, event, Clients.Commit.ONEWAY);
            case CONSUME_AND_FAIL -> consume(host, event, Clients.Commit.AFTER_FAILURE);
            case PRODUCE -> onMaster(host, broker -> clients.produce(broker, event.amount()));
            case PRODUCE_DELAYED -> onMaster(host, broker -> clients.produceDelayed(broker, event.amount()));
            case RESET -> {
                oracle.expectsProgress &= host.broker == null || host.broker.isAttached();
                onMaster(host, broker -> clients.reset(broker, group, event.amount()));
                // A reset that was not sent makes the table diverge from Tidemark's, which is not routine.
                world.pass(oracle.expectsProgress ? 1_500 : 0);
            }
            case DELETE_GROUP -> onMaster(host, broker -> clients.deleteGroup(broker, group));
            case RECREATE_TOPIC -> onMaster(host, clients::recreateTopic);
            case RESET_IN_TIDEMARK -> resetInTidemark(group, event.amount());
            case DELETE_GROUP_IN_TIDEMARK -> {
                if (tidemark.isUp()) {
                    tidemark.delete(group, world.newId());
                }
            }
            case START -> start(host);
            case STOP -> world.stop(host);
            case CRASH, POWER_CUT -> {
                // The plug-in needs a moment to record a save. That moment is not routine.
                world.pass(oracle.expectsProgress ? World.SLICE_MILLIS : 0);
                // A slave saves a copy again once it trusts it.
                world.pass(oracle.expectsProgress && world.copiedMillis == world.millis ? World.SLICE_MILLIS : 0);
                world.end(host, event.kind() == Event.Kind.CRASH ? host.store.readable : host.store.flushed);
            }
            case PROMOTE -> promote();
            case SET_LINK ->
                world.slaveHost().link = List.of(Host.Link.values()).get(event.amount() % 3);
            case SET_CLOCK -> host.clockOffsetMillis = (event.amount() % 3 - 1L) * HOUR_MILLIS;
            case COPY_STORE -> host.snapshot = host.store.copy();
            case TIDEMARK_UP -> tidemark.enter(SimulatedTidemark.State.UP, 0);
            case TIDEMARK_DOWN -> tidemark.enter(SimulatedTidemark.State.DOWN, event.amount());
            case TIDEMARK_FROZEN -> tidemark.enter(SimulatedTidemark.State.FROZEN, event.amount());
            case BACK_UP_TIDEMARK -> tidemark.backUp();
            case RESTORE_TIDEMARK -> tidemark.restore();
            case FORGET_BROKER -> tidemark.forget();
            case WIPE_TIDEMARK -> tidemark.wipe();
            default -> {
                if (host.broker == null) {
                    changeStoppedHost(host, event);
                }
            }
        }
    }

    private void changeStoppedHost(Host host, Event event) {
        switch (event.kind()) {
            case NEW_ADDRESS -> host.address++;
            case SET_JAR -> host.jar = List.of(Host.Jar.values()).get(event.amount());
            case USE_EMPTY_STORE -> host.useWrongStore(new Store());
            case USE_COPY_OF_STORE -> host.useWrongStore(host.snapshot.copy());
            case USE_EMPTY_LOG -> host.useWrongLog(List.of());
            case USE_COPY_OF_LOG -> host.useWrongLog(host.snapshot.log);
            case USE_RIGHT_STORE -> host.useRightStore();
            case PUT_BACK_FILE -> putBackFile(host);
            case EDIT_FILE -> editFile(host.store, Position.GROUPS.get(event.group()), event.amount());
            case LOSE_FILE -> {
                world.oracle.lost(host.store.load().twin.keySet());
                host.store.file = null;
                host.store.backup = event.amount() % 2 == 1 ? null : host.store.backup;
            }
            case PUT_BACK_DELAY_FILE -> putBackDelayFile(host);
            case LOSE_DELAY_FILE -> {
                host.store.delayFile = null;
                host.store.delayBackup = event.amount() % 2 == 1 ? null : host.store.delayBackup;
            }
            default -> throw new AssertionError(event);
        }
    }

    private void start(Host host) {
        if (host.broker == null && host.equals(world.masterHost)) {
            countTakeover();
        }
        world.start(host);
    }

    private void promote() {
        if (world.setup.replication() != Setup.Replication.NONE) {
            countTakeover();
            world.promote();
        }
    }

    private void countTakeover() {
        world.oracle.expectsProgress &=
                ++takeovers <= TAKEOVERS_MAX || world.setup.replication() == Setup.Replication.NONE;
    }

    private static void onMaster(Host host, Consumer<SimulatedBroker> request) {
        if (host.broker != null && host.broker.isMaster()) {
            request.accept(host.broker);
        }
    }

    /** Consumers read from the slave only while the master is down. */
    private void consume(Host host, Event event, Clients.Commit commit) {
        SimulatedBroker broker = host.equals(world.otherHost()) ? host.broker : world.masterHost.broker;
        String group = Position.GROUPS.get(event.group());
        if (broker == null && !host.equals(world.otherHost()) && !group.equals(Position.POP)) {
            broker = world.slaveHost().broker;
        }
        if (broker == null) {
            return;
        }
        // A new master may have to wait for its predecessor's claim to expire.
        for (int waited = 0; world.oracle.expectsProgress && !broker.isAttached() && waited < 4_000; waited += 100) {
            world.pass(100);
        }
        if (!broker.isMaster()) {
            world.checkLog(broker);
            // A slave does not serve a reset.
            world.oracle.expectsProgress &= Position.ofGroup(group).stream().noneMatch(world.tidemark::isHeld);
        }
        world.oracle.allowForLuck(broker.tables, broker.store);
        clients.consume(broker, group, event.amount(), commit);
    }

    private void resetInTidemark(String group, int percent) {
        int id = world.newId();
        for (Position position : Position.ofGroup(group)) {
            long offset = world.tidemark.offset(position);
            if (world.tidemark.isUp() && offset >= 0) {
                world.tidemark.reset(position, offset * percent / 80, id);
            }
        }
    }

    /** A file that is put back is a reset to its offsets. */
    private void putBackFile(Host host) {
        Tables old = host.snapshot.file;
        if (old == null || host.store.file == null || old.digest() == host.store.file.digest()) {
            return;
        }
        Tables file = old.copy();
        int id = world.newId();
        for (String group : Position.GROUPS) {
            for (Position position : Position.ofGroup(group)) {
                Long offset = Tables.get(file.own, position);
                if (offset != null) {
                    world.oracle.reset(file, host.store, position, offset, id);
                }
            }
        }
        world.oracle.lost(host.store.load().twin.keySet());
        host.store.file = file;
    }

    private void putBackDelayFile(Host host) {
        Delays old = host.snapshot.delayFile;
        if (old != null && host.store.delayFile != null && old.own() != host.store.delayFile.own()) {
            host.store.delayFile = new Delays(old.own(), old.own(), world.newId());
        }
    }

    private void editFile(Store store, String group, int percent) {
        if (store.file == null) {
            return;
        }
        Tables file = store.file.copy();
        Position.ofGroup(group).forEach(position -> Tables.put(file.own, position, share(store, position, percent)));
        // An edit that changes nothing, or that undoes an earlier one, is no reset.
        if (file.digest() != store.file.digest() && file.digest() != store.savedDigest) {
            int id = world.newId();
            Position.ofGroup(group)
                    .forEach(
                            position -> world.oracle.reset(file, store, position, share(store, position, percent), id));
            store.file = file;
        }
    }

    private static long share(Store store, Position position, int percent) {
        return store.queue(position).size() * (long) percent / 100;
    }
}
