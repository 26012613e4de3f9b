package io.tidemark.scenarios.switchovers;

import static io.tidemark.scenarios.rocketmq.PluginWarning.TIMED_OUT_LOAD;

import io.tidemark.scenarios.replicated.QueueOffsets;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Tidemark is down while a master runs on, dies and is replaced. When Tidemark returns, its offsets are older than those
 * that the new master copied as a slave. The consumer returns last, so no new commit can hide a rewind.
 */
public record SwitchOverDuringOutage() implements Scenario {
    /** The least distance between Tidemark's offsets and the slave's. */
    private static final Duration LEAD = Duration.ofSeconds(2);

    @Override
    public String name() {
        return "outage-switch-over";
    }

    @Override
    public String description() {
        return "controller mode: Tidemark is down during a switch-over, and returns with old offsets";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.allow(TIMED_OUT_LOAD);
        Replication replication = Replication.Controller.onFreePort(false);
        replication.startStage(stage);
        stage.report().compare("switch-over while Tidemark is down", stage.sideBySide(side -> run(side, replication)));
    }

    private static Tally run(Side side, Replication replication) throws Exception {
        Tidemark tidemark = side.stage().tidemark();
        ReplicaSet replicas = new ReplicaSet(side, replication);
        Broker old = replicas.awaitMaster();
        Broker slave = replicas.others(old).get(0);
        Traffic traffic = replicas.traffic(old);
        traffic.start();
        if (side.hasPlugin()) {
            Tidemark.awaitValue(
                    "the number of positions in Tidemark",
                    () -> tidemark.offsets(old, side.topic(), side.group()).size(),
                    Traffic.QUEUES);
            tidemark.cluster().killAll();
        }
        // Tidemark's offsets cannot be beyond these.
        Map<Integer, Long> atOutage = old.admin().ends(side.topic(), Traffic.QUEUES);
        slave.process()
                .await(
                        slave + " copies offsets beyond " + atOutage,
                        () -> QueueOffsets.lead(offsets(side, slave), atOutage, QueueOffsets.sentIn(LEAD)));
        traffic.awaitFlow();
        traffic.killWith(old);
        Map<Integer, Long> copied = offsets(side, slave);

        Broker master = replicas.awaitElected(List.of(slave));
        if (side.hasPlugin()) {
            master.awaitPluginState("DETACHED");
            tidemark.cluster().start();
            replicas.awaitClaim(master);
            Report report = side.stage().report();
            report.check(
                    "Tidemark takes the new master's offsets %s, not its own of at most %s"
                            .formatted(copied.values(), atOutage.values()),
                    () -> tidemark.awaitOffsets(master, side.topic(), side.group(), copied));
            report.check(
                    "the group is not rewound in the new master",
                    () -> Report.requireEqual("offsets", offsets(side, master), copied));
        }
        traffic.consumer().start();
        traffic.awaitFlow();
        Tally tally = side.finish(traffic, master);
        traffic.killWith(master);
        return tally;
    }

    private static Map<Integer, Long> offsets(Side side, Broker broker) throws IOException {
        return broker.admin().offsets(side.topic(), side.group());
    }
}
