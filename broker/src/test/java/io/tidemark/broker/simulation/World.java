package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.port.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The hosts, Tidemark and the clock of one simulation. Up to three hosts form a replica set, and one is another cluster's broker. */
final class World {
    static final int SLICE_MILLIS = 100;

    final Setup setup;
    final SplittableRandom random = new SplittableRandom(1);
    final Oracle oracle = new Oracle(this);
    final Replicas replicas = new Replicas(this);
    final SimulatedTidemark tidemark;
    final List<Host> slaveHosts = new ArrayList<>();
    final Host otherHost;

    long millis;
    boolean hasRestartedEpochs;

    /** The host of the replica set that starts as master. */
    Host masterHost = new Host("a", "east");

    /** If set, gets the brokers' warnings, and the {@link NoticeRules} do not apply. They know only consumers that start with a query. */
    @Nullable
    Consumer<String> warnings;

    /** If set before a broker starts, its calls can throw. */
    @Nullable
    BrokerFault fault;

    private final @Nullable List<String> trace;
    private long epoch;
    private int lastId;

    /** A violation that was found inside a call of the plug-in, which would have caught it. */
    private @Nullable Violation violation;

    /** @param trace receives the events and the plug-in's log lines; null to save the time */
    World(Setup setup, @Nullable List<String> trace) {
        this.setup = setup;
        this.trace = trace;
        this.tidemark = new SimulatedTidemark(setup, () -> millis);
        this.otherHost = new Host("other", setup.sameClusterName() ? "east" : "west");
        List.of("b", "c").subList(0, setup.slaves()).forEach(name -> slaveHosts.add(new Host(name, "east")));
    }

    void trace(Supplier<String> line) {
        if (trace != null) {
            trace.add("%6.1f s  %s".formatted(millis / 1e3, line.get()));
        }
    }

    void fail(Violation found) {
        violation = violation == null ? found : violation;
    }

    void throwIfFailed() {
        if (violation != null) {
            throw violation;
        }
    }

    /** Returns a number above all earlier ones, which also serves as a logical time. */
    int newId() {
        return ++lastId;
    }

    Message append(Store store, String topic, int queueId) {
        Message message = new Message(newId(), topic, queueId, store.log.size());
        store.log.add(message);
        if (!setup.transientPool() || queueId == Message.TOPIC_DELETED) {
            store.readable = store.log.size();
        }
        return message;
    }

    /** Returns the hosts of the replica set, the master's first. */
    List<Host> replicaSet() {
        List<Host> hosts = new ArrayList<>(slaveHosts);
        hosts.add(0, masterHost);
        return hosts;
    }

    /** Returns the running brokers, the master first. */
    List<SimulatedBroker> brokers() {
        List<SimulatedBroker> brokers = new ArrayList<>();
        for (Host host : replicaSet()) {
            Optional.ofNullable(host.broker).ifPresent(brokers::add);
        }
        Optional.ofNullable(otherHost.broker).ifPresent(brokers::add);
        return brokers;
    }

    boolean hasReplacedMaster() {
        return slaveHosts.stream().anyMatch(host -> host.broker != null && host.broker.isMaster());
    }

    void start(Host host) {
        if (host.broker != null) {
            return;
        }
        SimulatedBroker broker = new SimulatedBroker(this, host);
        host.broker = broker;
        if (slaveHosts.contains(host)) {
            broker.become(Role.SLAVE);
        } else {
            makeMaster(broker);
        }
    }

    private void makeMaster(SimulatedBroker broker) {
        boolean ofSet = broker.host.equals(masterHost);
        for (SimulatedBroker slave : brokers()) {
            if (ofSet && slave.role().equals(Role.ACTING_MASTER)) {
                slave.become(Role.SLAVE);
            }
        }
        if (ofSet && setup.replication() == Setup.Replication.CONTROLLER) {
            broker.becomeMaster(++epoch);
        } else if (ofSet) {
            broker.becomeMaster(epoch);
            epoch = 0;
        } else {
            broker.becomeMaster(0);
        }
    }

    /** See {@link Event.Kind#RESTART_EPOCHS}. */
    void restartEpochs() {
        epoch = setup.replication() == Setup.Replication.CONTROLLER ? 0 : 57;
        hasRestartedEpochs = true;
    }

    /** Stops a master that still has an epoch from before their restart, so that the next change of master is an ordinary one. */
    void completeRestartOfEpochs() {
        epoch = setup.replication() == Setup.Replication.CONTROLLER ? epoch : 0;
        if (masterHost.broker != null && masterHost.broker.role().epoch > epoch) {
            stop(masterHost);
        }
    }

    /** Ends a host's broker. The log keeps its first {@code surviving} messages. */
    void end(Host host, int surviving) {
        SimulatedBroker broker = host.broker;
        if (broker != null) {
            host.broker = null;
            host.store.truncate(surviving);
            SavedStandby.ended(broker);
            oracle.protection.checkpoints.ended(broker);
        }
    }

    void stop(Host host) {
        if (host.broker != null) {
            host.broker.stop();
            end(host, host.store.readable);
        }
    }

    /**
     * Makes a slave the master. Without a controller, both are stopped for that. With one, the old master becomes a slave,
     * unless it is paused or deposed and so does not learn of the election.
     */
    void promote(Host next) {
        Host old = masterHost;
        if (setup.replication() != Setup.Replication.CONTROLLER) {
            stop(old);
            stop(next);
        }
        resume(next);
        rejoin(next);
        if (old.broker != null && old.broker.paused && next.broker != null) {
            replicas.requestCopy(old.broker, next.broker);
        }
        masterHost = next;
        slaveHosts.remove(next);
        slaveHosts.add(0, old);
        if (old.broker != null && !old.broker.deposed) {
            rejoin(old);
        }
        if (next.broker == null) {
            start(next);
        } else {
            makeMaster(next.broker);
        }
    }

    void resume(Host host) {
        SimulatedBroker broker = host.broker;
        if (broker != null && broker.paused) {
            broker.paused = false;
            replicas.resumed(broker);
        }
    }

    /** Lets a broker hear from its controller, which makes a master that has been replaced a slave. */
    void rejoin(Host host) {
        SimulatedBroker broker = host.broker;
        if (broker == null || broker.paused) {
            return;
        }
        broker.deposed = false;
        if (broker.isMaster() && slaveHosts.contains(host)) {
            host.store.readable = host.store.log.size();
            broker.become(Role.SLAVE);
            broker.startMillis = millis;
        }
    }

    void pass(long durationMillis) {
        for (long left = durationMillis; left > 0; left -= SLICE_MILLIS) {
            passSlice();
            replicas.chooseActingMaster();
        }
    }

    /** Runs all brokers for one slice, in which none changes its role. */
    void passSlice() {
        millis += SLICE_MILLIS;
        replicas.run();
        for (SimulatedBroker broker : brokers()) {
            oracle.protection.mayRun(broker);
            if (!broker.paused) {
                broker.run();
            }
            throwIfFailed();
            oracle.protection.hasRun(broker);
            oracle.notices.check(broker);
        }
    }
}
