package io.tidemark.scenarios.dledger;

import io.tidemark.scenarios.replicated.DLedgerGroup;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Build;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.common.message.MessageConst;

/**
 * A DLedger member leads whose queues have lost the delivered copies of delayed messages in an earlier crash. From its own old offsets
 * it delivers them again; from Tidemark's it would skip them.
 */
public record DamagedLeader(Distribution release) implements Scenario {
    private static final String DELAYED = "delayed";
    private static final Map<String, String> ONE_SECOND = Map.of(MessageConst.PROPERTY_DELAY_TIME_LEVEL, "1");

    @Override
    public String name() {
        return "dledger-damaged-" + release.version();
    }

    @Override
    public String description() {
        return "RocketMQ " + release.version() + " with DLedger: a member that was damaged earlier leads";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(Build.current(), 1, Distribution.V5_3, Map.of());
        stage.allow("other-log");
        Sides<Integer> skipped = DLedgerGroup.onBothSides(stage, this::damageAndLead);
        stage.report()
                .require(
                        "of 8 delayed messages, the member skips " + skipped,
                        skipped.plugin() == 0 && skipped.stock() == 0);
    }

    private int damageAndLead(Side side) throws Exception {
        DLedgerGroup group = new DLedgerGroup(side, release, members -> {});
        Broker old = group.leader();
        Broker member = group.replicas.others(old).get(0);
        Broker third = group.replicas.others(old).get(1);
        group.createTopics(DELAYED);
        // With an early entry, the delay level's queue keeps its file.
        group.send(side.topic(), 1, ONE_SECOND);
        group.send(400);
        // Its log is then too short to win an election.
        third.stop();
        ReplicaSet.awaitOffsetSync(member, Replication.Controller.SYNC_INTERVAL);
        List<Long> delayed = group.send(DELAYED, 8, ONE_SECOND);
        member.process()
                .await(
                        member + " has the copies",
                        () -> Traffic.copies(member, DELAYED, Traffic.QUEUES).containsAll(delayed));
        group.crash(member);
        old.kill();

        member.set("tidemarkMode", "observe");
        DLedgerGroup.start(member);
        member.stop();
        member.unset("tidemarkMode");
        third.launch();
        DLedgerGroup.start(member);
        third.awaitStarted();
        group.replicas.awaitMasterAmong(List.of(member));
        // The level delivers in order.
        List<Long> last = group.send(DELAYED, 1, ONE_SECOND);
        member.process()
                .await(
                        member + " has delivered the level",
                        () -> Traffic.copies(member, DELAYED, Traffic.QUEUES).containsAll(last));
        int skipped = Tally.of(delayed, Traffic.copies(member, DELAYED, Traffic.QUEUES))
                .skipped();
        side.stage().report().note(side.name() + ": skipped " + skipped);
        if (side.hasPlugin()) {
            group.checkDamaged(member);
        }
        group.replicas.kill();
        return skipped;
    }
}
