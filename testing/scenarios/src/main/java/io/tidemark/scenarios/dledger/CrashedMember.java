package io.tidemark.scenarios.dledger;

import io.tidemark.scenarios.replicated.DLedgerGroup;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.PluginWarning;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.ReportedLosses;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.topic.TopicValidator;

/** A DLedger leader crashes while Tidemark is down, crashes again during its start, and then leads again. */
public record CrashedMember(Distribution release) implements Scenario {
    private static final String DELETED = "deleted";
    private static final String TIMED = "timed";

    @Override
    public String name() {
        return "dledger-crash-" + release.version();
    }

    @Override
    public String description() {
        return "RocketMQ " + release.version() + " with DLedger: a member crashes twice, and must lack no message";
    }

    @Override
    public void run(Stage stage) throws Exception {
        new Replication.DLedger(release).startStage(stage);
        // Another member is elected while Tidemark is down.
        stage.allow(PluginWarning.TIMED_OUT_LOAD, "late-load", "replaced-file");
        Sides<Integer> lacking = DLedgerGroup.onBothSides(stage, this::crashAndLead);
        stage.report()
                .require(
                        "of 400 messages, the member lacks " + lacking,
                        lacking.plugin() == 0 && (lacking.stock() > 0) == hasDefect());
    }

    private boolean hasDefect() {
        return release != Distribution.V4_9;
    }

    private int crashAndLead(Side side) throws Exception {
        // Timer wheels take much CPU time.
        boolean hasTimers = side.hasPlugin() && hasDefect();
        DLedgerGroup group = new DLedgerGroup(side, release, members -> {
            members.forEach(member -> member.set("transactionCheckInterval", 3_600_000));
            if (hasTimers) {
                members.get(0).set("timerWheelEnable", true);
                members.get(0).addJvmOption("-XX:TieredStopAtLevel=4");
            }
        });
        Broker member = group.members.get(0);
        group.makeLeader(member);
        ReportedLosses.expect(side, hasDefect() ? "dledger-recovery" : "none");
        group.createTopics(TIMED, DELETED);
        group.send(392);
        group.send(TIMED, 2, Map.of(MessageConst.PROPERTY_DELAY_TIME_LEVEL, "18"));
        List<Long> timed = group.send(TIMED, hasTimers ? 4 : 0, Map.of(MessageConst.PROPERTY_TIMER_DELAY_SEC, "90"));
        if (side.hasPlugin()) {
            group.send(DELETED, 4, Map.of());
            member.admin().deleteTopic(DELETED);
        }
        // In 4.9, the deletion of any topic also deletes the queue of half messages.
        group.send(TIMED, 2, Map.of(MessageConst.PROPERTY_TRANSACTION_PREPARED, "true"));
        group.send(8);
        crashTwice(side, group, member);
        int lacking = group.lacking(member);
        side.stage().report().note(side.name() + ": lacks " + lacking);

        if (side.hasPlugin()) {
            side.stage().tidemark().cluster().start();
        }
        group.makeLeader(member);
        group.send(40);
        int spread = group.lacking(group.replicas.others(member).get(0));
        side.stage()
                .report()
                .require(
                        "%s: a follower lacks %d of the member's next 40 messages".formatted(side.name(), spread),
                        spread == 0 || !side.hasPlugin());
        if (side.hasPlugin()) {
            checkOtherQueues(side.stage().report(), member, timed);
            group.verdict().awaitProtected(group.members);
            List<String> records = group.history("repaired-queues");
            side.stage()
                    .report()
                    .require(
                            "the verdict is PROTECTED, and the history has " + records,
                            records.size() == (hasDefect() ? 1 : 0));
            checkSecondProcess(side.stage().report(), member);
        }
        group.replicas.kill();
        return lacking;
    }

    private static void crashTwice(Side side, DLedgerGroup group, Broker member) throws IOException {
        if (side.hasPlugin()) {
            side.stage().tidemark().cluster().killAll();
        }
        group.crash(member);
        if (side.hasPlugin()) {
            member.launch();
            member.process()
                    .await(
                            member + " runs the plug-in",
                            () -> member.log().stream().anyMatch(line -> line.contains("tidemark: ")));
            member.kill();
        }
        DLedgerGroup.start(member);
    }

    private static void checkOtherQueues(Report report, Broker member, List<Long> timed)
            throws IOException, InterruptedException {
        int delayed =
                member.admin().read(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, 17).size();
        long half =
                member.admin().ends(TopicValidator.RMQ_SYS_TRANS_HALF_TOPIC, 1).getOrDefault(0, 0L);
        report.require(
                "it has %d of 2 delayed and %d of 2 half messages".formatted(delayed, half), delayed == 2 && half == 2);
        member.admin().createTopic(DELETED, Traffic.QUEUES);
        int returned = Traffic.copies(member, DELETED, Traffic.QUEUES).size();
        report.require(returned + " messages of a deleted topic have returned", returned == 0);
        report.check("it delivers %d timer messages once".formatted(timed.size()), () -> {
            member.process()
                    .await(
                            "the timer messages",
                            () -> Traffic.copies(member, TIMED, Traffic.QUEUES).containsAll(timed));
            // A repeat would be due in the same second.
            member.awaitOffsetFlush();
            Report.requireEqual(
                    "their copies",
                    Traffic.copies(member, TIMED, Traffic.QUEUES).size(),
                    timed.size());
        });
    }

    private void checkSecondProcess(Report report, Broker member) throws InterruptedException {
        if (hasDefect()) {
            try (JavaProcess second = member.installation()
                    .start(
                            List.of(),
                            "org.apache.rocketmq.broker.BrokerStartup",
                            "-c",
                            DLedgerGroup.settingsFile(member).toString())) {
                second.awaitExit();
                report.require(
                        "a second process on the store repairs nothing",
                        second.printed().stream().anyMatch(line -> line.contains("another process has locked")));
            }
        }
    }
}
