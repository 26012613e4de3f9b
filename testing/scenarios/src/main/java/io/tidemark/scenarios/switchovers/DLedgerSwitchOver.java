package io.tidemark.scenarios.switchovers;

import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.scenarios.traffic.Workload;
import java.time.Duration;

/**
 * The leader of three DLedger members is killed together with the consumer.
 *
 * @param workload plain or delayed messages
 */
public record DLedgerSwitchOver(Distribution release, Workload workload) implements Scenario {
    @Override
    public String name() {
        return (workload == Workload.PLAIN ? "dledger-" : "delay-dledger-") + release.version();
    }

    @Override
    public String description() {
        return "RocketMQ " + release.version() + " with DLedger: leader and consumer are killed"
                + (workload == Workload.PLAIN ? "" : ", with delayed messages");
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication replication = new Replication.DLedger(release);
        replication.startStage(stage);
        Sides<Tally> tallies = stage.sideBySide(side -> run(side, replication));
        stage.report().compare(SwitchOver.label("DLedger", release, workload), tallies, 10);
    }

    private Tally run(Side side, Replication replication) throws Exception {
        side.use(workload);
        ReplicaSet replicas = new ReplicaSet(side, replication);
        Broker first = replicas.awaitMaster();
        Traffic traffic = replicas.traffic(first);
        traffic.start();
        Duration syncInterval = Duration.ofSeconds(release == Distribution.V4_9 ? 10 : 12);
        Tally tally = side.finish(traffic, new SwitchOver(side, replicas, traffic, syncInterval).repeat(first));
        traffic.consumer().kill();
        replicas.kill();
        return tally;
    }
}
