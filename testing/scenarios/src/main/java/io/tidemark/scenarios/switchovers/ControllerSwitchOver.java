package io.tidemark.scenarios.switchovers;

import io.tidemark.client.TidemarkException;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.traffic.Producer;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.scenarios.traffic.Workload;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.Signals;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/**
 * A switch-over in controller mode. Then, with the plug-in and plain messages only, a master is paused, replaced and
 * resumed.
 *
 * @param workload plain or delayed messages
 */
public record ControllerSwitchOver(Workload workload) implements Scenario {
    /** A group without a consumer, whose commits the scenario sends itself. */
    private static final String PROBE_GROUP = "probe";

    @Override
    public String name() {
        return workload == Workload.PLAIN ? "controller" : "delay-controller";
    }

    @Override
    public String description() {
        return "controller mode: the master is killed"
                + (workload == Workload.PLAIN
                        ? "; later a paused master resumes after its replacement"
                        : ", with delayed messages");
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication replication = Replication.Controller.onFreePort(false);
        replication.startStage(stage);
        Sides<Tally> tallies = stage.sideBySide(side -> run(side, replication));
        stage.report().compare(SwitchOver.label("controller", Distribution.V5_3, workload), tallies, 10);
    }

    private Tally run(Side side, Replication replication) throws Exception {
        side.use(workload);
        ReplicaSet replicas = new ReplicaSet(side, replication);
        Broker first = replicas.awaitMaster();
        first.admin().createGroup(PROBE_GROUP);
        Traffic traffic = replicas.traffic(first);
        traffic.start();
        SwitchOver switchOver = new SwitchOver(side, replicas, traffic, Replication.Controller.SYNC_INTERVAL);
        Broker master = switchOver.repeat(first);
        Tally tally = side.finish(traffic, master);
        if (side.hasPlugin() && workload == Workload.PLAIN) {
            switchOver.restartKilledMembers(master);
            pauseAndResume(side, replicas, traffic, master);
        }
        traffic.consumer().kill();
        replicas.kill();
        return tally;
    }

    private static void pauseAndResume(Side side, ReplicaSet replicas, Traffic traffic, Broker old) throws Exception {
        Report report = side.stage().report();
        old.admin().commit(traffic.topic(), PROBE_GROUP, 0, 5);
        traffic.producer().send(Producer.MESSAGES_PER_SECOND);
        Signals.send("STOP", old.process().process());
        traffic.consumer().kill();

        Broker master = replicas.awaitMasterAmong(replicas.others(old));
        master.admin().commit(traffic.topic(), PROBE_GROUP, 0, 20);
        traffic.consumer().start();
        // This commit waits in the old master's socket, so the old master has a change to write when it resumes.
        FutureTask<RemotingCommand> lateCommit = new FutureTask<>(() -> side.stage()
                .remoting()
                .send(
                        old.address(),
                        RequestCode.UPDATE_CONSUMER_OFFSET,
                        Map.of("topic", traffic.topic(), "consumerGroup", PROBE_GROUP, "queueId", 0, "commitOffset", 7),
                        null,
                        ClusterNode.PATIENCE));
        new Thread(lateCommit, "late-commit").start();
        traffic.producer().start();
        traffic.awaitFlow();
        Tally tally = side.finish(traffic, master);
        report.require("after the pause, %d messages skipped".formatted(tally.skipped()), tally.skipped() == 0);
        traffic.consumer().kill();

        Observation before = Observation.of(side, master);
        Set<Observation> seen = ConcurrentHashMap.newKeySet();
        Signals.send("CONT", old.process().process());
        old.process().await(old + " becomes a slave", () -> {
            seen.add(Observation.of(side, master));
            return lateCommit.isDone()
                    && "SLAVE".equals(old.admin().runtimeInfo().get("tidemarkState"));
        });
        report.note("the old master's response to the late commit has code "
                + lateCommit.get().getCode());
        replicas.awaitReplicated(master);
        seen.add(Observation.of(side, master));
        report.check(
                "the resumed master changes no offset, and the claim stays with the new master",
                () -> Report.requireEqual("claim and offsets", seen, Set.of(before)));
        report.check("the new master is still attached", () -> replicas.awaitClaim(master));
    }

    /** The claim's token, and the offsets of both groups in Tidemark and in the master. */
    private record Observation(String token, List<Map<Integer, Long>> inTidemark, List<Map<Integer, Long>> inMaster) {
        static Observation of(Side side, Broker master) throws IOException, TidemarkException {
            Tidemark tidemark = side.stage().tidemark();
            return new Observation(
                    String.valueOf(tidemark.claim(master).get("token")),
                    List.of(
                            tidemark.offsets(master, side.topic(), side.group()),
                            tidemark.offsets(master, side.topic(), PROBE_GROUP)),
                    List.of(
                            master.admin().offsets(side.topic(), side.group()),
                            master.admin().offsets(side.topic(), PROBE_GROUP)));
        }
    }
}
