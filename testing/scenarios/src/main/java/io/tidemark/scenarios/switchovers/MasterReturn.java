package io.tidemark.scenarios.switchovers;

import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A fixed master is killed together with the consumer. A new consumer reads from the slave, and is replaced again when
 * the master returns.
 *
 * <p>A stock slave copies its master's offsets once a minute. The first kill comes before the first copy, so stock
 * re-reads all messages so far. That is less than the 30 s that it re-reads on average.
 */
public record MasterReturn(boolean slaveActsAsMaster) implements Scenario {
    /** A group without a consumer, whose commits the scenario sends itself. */
    private static final String PROBE_GROUP = "probe";

    /** The results of the two phases. Each counts only its own duplicates. */
    private record Phases(Tally onSlave, Tally afterReturn) {}

    @Override
    public String name() {
        return slaveActsAsMaster ? "acting-master" : "slave-read";
    }

    @Override
    public String description() {
        return "the master is killed, its slave " + (slaveActsAsMaster ? "acts as master" : "serves the consumer")
                + ", and the master returns";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication replication = new Replication.MasterAndSlave(slaveActsAsMaster);
        replication.startStage(stage);
        Sides<Phases> phases = stage.sideBySide(side -> run(side, replication));
        String mode = slaveActsAsMaster ? "slave acting master" : "slave read";
        stage.report().compare(mode + ", " + Distribution.V5_3.version(), phases.map(Phases::onSlave), 10);
        String label = "master's return after " + mode;
        if (slaveActsAsMaster) {
            // A stock master copies the acting master's offsets back, so stock has next to no duplicates to divide.
            stage.report().compare(label, phases.map(Phases::afterReturn));
        } else {
            stage.report().compare(label, phases.map(Phases::afterReturn), 10);
        }
    }

    private Phases run(Side side, Replication replication) throws Exception {
        ReplicaSet replicas = new ReplicaSet(side, replication);
        Broker master = replicas.awaitMaster();
        Broker slave = replicas.others(master).get(0);
        master.admin().createGroup(PROBE_GROUP);
        Traffic traffic = replicas.traffic(master);
        // A stock slave repeats all messages so far, so both sides must send for equally long.
        side.meet();
        traffic.start();
        int duplicatesOnSlave = 0;
        int skippedOnSlave = 0;
        for (int kill = 0; kill < side.stage().options().kills(); kill++) {
            long probeOffset = 2L * kill + 1;
            master.admin().commit(side.topic(), PROBE_GROUP, 0, probeOffset);
            replicas.awaitReplicated(master);
            side.awaitKillPhase(master, kill);
            side.kill(traffic, master);
            int duplicatesBefore =
                    Tally.of(List.of(), traffic.consumer().journal().consumed()).duplicates();

            Tally onSlave = readFromSlave(side, replicas, traffic, slave);
            duplicatesOnSlave += onSlave.duplicates() - duplicatesBefore;
            skippedOnSlave += onSlave.skipped();
            checkProbe(side, slave, "the slave serves the master's last commit", probeOffset);
            slave.admin().commit(side.topic(), PROBE_GROUP, 0, probeOffset + 1);

            Map<Integer, Long> slaveEnds = slave.admin().ends(side.topic(), Traffic.QUEUES);
            master.launch();
            master.awaitStarted();
            replicas.awaitMasterAmong(List.of(master));
            checkProbe(side, master, "the returned master serves the slave's last commit", probeOffset + 1);
            checkNotRewound(side, master, slaveEnds);
            traffic.start();
        }
        replicas.awaitReplicated(master);
        Tally all = side.finish(traffic, master);
        traffic.consumer().kill();
        replicas.kill();
        return new Phases(
                new Tally(all.consumed(), skippedOnSlave, duplicatesOnSlave),
                new Tally(all.consumed(), all.skipped(), all.duplicates() - duplicatesOnSlave));
    }

    /** Lets a new consumer read the slave's log to its end and commit, and then kills that consumer. */
    private Tally readFromSlave(Side side, ReplicaSet replicas, Traffic traffic, Broker slave)
            throws IOException, InterruptedException {
        traffic.producer().stop();
        if (slaveActsAsMaster) {
            side.stage().nameServer().awaitMaster(side.topic(), slave);
            replicas.awaitClaim(slave);
        }
        traffic.consumer().start();
        Tally tally = traffic.drain(slave);
        if (side.hasPlugin()) {
            Map<Integer, Long> ends = slave.admin().ends(side.topic(), Traffic.QUEUES);
            side.stage()
                    .report()
                    .check(
                            "the commits to the slave reach Tidemark",
                            () -> side.stage().tidemark().awaitOffsets(slave, side.topic(), side.group(), ends));
        }
        traffic.consumer().kill();
        return tally;
    }

    private static void checkNotRewound(Side side, Broker master, Map<Integer, Long> expected)
            throws InterruptedException {
        if (side.hasPlugin()) {
            side.stage()
                    .report()
                    .check(
                            "the returned master has the group's offsets from the slave",
                            () -> Report.requireEqual(
                                    "offsets", master.admin().offsets(side.topic(), side.group()), expected));
        }
    }

    private static void checkProbe(Side side, Broker broker, String claim, long expected) throws InterruptedException {
        if (side.hasPlugin()) {
            side.stage()
                    .report()
                    .check(
                            claim,
                            () -> Report.requireEqual(
                                    "offset",
                                    broker.admin().queryOffset(side.topic(), PROBE_GROUP, 0),
                                    Optional.of(expected)));
        }
    }
}
