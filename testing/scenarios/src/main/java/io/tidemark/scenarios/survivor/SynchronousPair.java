package io.tidemark.scenarios.survivor;

import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Remoting;
import io.tidemark.scenarios.run.IdleGroup;
import io.tidemark.scenarios.run.ReportedLosses;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.ElectedPair;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/** A pair that is meant to replicate synchronously loses its slave's link, and then its master. The report must foretell stock's loss. */
record SynchronousPair(String name, Distribution release, Map<String, Object> settings, String loss)
        implements Scenario {

    static List<Scenario> all() {
        Map<String, Object> allAcknowledge = Map.of("allAckInSyncStateSet", true);
        return List.of(
                new SynchronousPair("losses-none", Distribution.V5_5_1, allAcknowledge, "none"),
                new SynchronousPair("losses-5.5.0", Distribution.V5_5, allAcknowledge, "uncopied-offsets"),
                new SynchronousPair("losses-sync-master-1", Distribution.V5_3, syncMaster(1), "lost-tail"),
                new SynchronousPair("losses-sync-master-2", Distribution.V5_3, syncMaster(2), "none"));
    }

    private static Map<String, Object> syncMaster(int replicas) {
        return Map.of(
                "brokerRole",
                "SYNC_MASTER",
                "flushDiskType",
                "SYNC_FLUSH",
                "totalReplicas",
                2,
                "inSyncReplicas",
                replicas);
    }

    @Override
    public String description() {
        return "with synchronous replication, stock loses what the report names: " + loss;
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication.Controller controller = Replication.Controller.withDefaultIntervals(release);
        boolean isFixed = settings.containsKey("brokerRole");
        stage.start(1, release, isFixed ? Map.of() : controller.nameServerSettings());
        Sides<String> losses =
                stage.sideBySide(side -> isFixed ? promote(new Trial(side)) : elect(new Trial(side), controller));
        stage.report()
                .require(
                        "the losses are " + losses,
                        losses.stock().equals(loss) && losses.plugin().equals(isFixed ? loss : "none"));
    }

    private String elect(Trial trial, Replication.Controller controller) throws Exception {
        ElectedPair pair = new ElectedPair(trial, controller);
        for (Broker member : List.of(pair.first(), pair.second())) {
            settings.forEach(member::set);
            member.set("mappedFileSizeCommitLog", 8 << 10);
        }
        pair.begin(Trial.EARLY);
        ReportedLosses.expect(trial.side(), loss);
        pair.slave()
                .process()
                .await(
                        "the slave has tried to copy the offsets",
                        () -> ReplicaSet.offsetSyncs(pair.slave()) > 0
                                || pair.slave().log().stream()
                                        .anyMatch(line -> line.contains("SyncConsumerOffset Exception")));
        expireFirstFile(trial.side(), pair.slave());
        pair.replication().cut();
        if (isAcknowledged(trial, pair.master())) {
            return "lost-tail";
        } else if (!pair.master()
                .admin()
                .ends(trial.side().topic(), Traffic.QUEUES)
                .equals(IdleGroup.allAt(Trial.MESSAGES))) {
            return "skipping-consumers";
        }
        trial.group().consumeUpTo(pair.failOver(), Long.MAX_VALUE);
        long skipped = trial.group().unreceived();
        trial.report().note(trial.side().name() + " skips " + skipped);
        return skipped > 0 ? "uncopied-offsets" : "none";
    }

    /** Once a queue has lost its first message, as after a few days, a group without an offset starts at the end. */
    private static void expireFirstFile(Side side, Broker broker) throws IOException {
        Files.setLastModifiedTime(broker.store().resolve("commitlog/" + "0".repeat(20)), FileTime.fromMillis(0));
        Remoting remoting = side.stage().remoting();
        remoting.call(broker.address(), RequestCode.DELETE_EXPIRED_COMMITLOG, Map.of());
        Map<String, ?> queue = Map.of("topic", side.topic(), "queueId", 0);
        broker.process()
                .await(
                        "the first messages have expired",
                        () -> !"0"
                                .equals(remoting.call(broker.address(), RequestCode.GET_MIN_OFFSET, queue)
                                        .getExtFields()
                                        .get("offset")));
    }

    private String promote(Trial trial) throws Exception {
        Failover pair = Failover.restarted(trial, release);
        Broker master = pair.brokers().get(0);
        pair.begin();
        settings.forEach(master::set);
        master.stop();
        master.start();
        ReportedLosses.expect(trial.side(), loss);
        pair.loseFollowingMessages();
        int acknowledged = Trial.MESSAGES + (isAcknowledged(trial, master) ? 1 : 0);
        trial.allow("short-log");
        return pair.failOver().admin().read(trial.side().topic(), 0).size() < acknowledged ? "lost-tail" : "none";
    }

    private static boolean isAcknowledged(Trial trial, Broker master) {
        try {
            master.admin().send(trial.side().topic(), 0, Map.of(), new byte[Long.BYTES]);
            return true;
        } catch (IOException rejected) {
            trial.report().note(trial.side().name() + ": " + rejected.getMessage());
            return false;
        }
    }
}
