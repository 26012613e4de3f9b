package io.tidemark.scenarios.dledger;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.core.protocol.verdict.Uncovered;
import io.tidemark.scenarios.progress.ProgressScenario;
import io.tidemark.scenarios.replicated.DLedgerGroup;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;

/** A DLedger group has queues that differ from its log for a good reason. The plug-in must deliver what stock delivers. */
public record OddQueues(String name, String description, int members, Script script) implements Scenario {

    /** Returns the number of messages that the group's last member can deliver in the end. */
    interface Script {
        int run(Side side, DLedgerGroup group) throws Exception;
    }

    public static List<Scenario> all() {
        return List.of(
                new OddQueues(
                        "dledger-rescue", "the manual's rebuild brings back a deleted topic", 1, OddQueues::rescue),
                new OddQueues(
                        "dledger-prepared",
                        "a message has the prepared flag, and its DLedger member crashes",
                        1,
                        OddQueues::prepared),
                new OddQueues(
                        "dledger-recreated",
                        "a topic is created again on a DLedger leader alone",
                        2,
                        OddQueues::recreated));
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Sides<Integer> delivered = stage.sideBySide(side -> {
            DLedgerGroup group = new DLedgerGroup(
                    side, Distribution.V5_5_1, members, all -> all.forEach(ProgressScenario::enableTimers));
            int count = script.run(side, group);
            if (side.hasPlugin()) {
                group.verdict().awaitProtected(group.members);
            }
            group.replicas.kill();
            return count;
        });
        stage.report().require("messages: " + delivered, delivered.plugin() >= Math.max(1, delivered.stock()));
    }

    private static int rescue(Side side, DLedgerGroup group) throws Exception {
        Broker member = group.leader();
        group.send(400);
        member.admin().deleteTopic(side.topic());
        group.createTopics(side.topic(), "other");
        group.send("other", 1, Map.of());
        ManualRepair.repair(member);
        return count(side, member, 400);
    }

    /** A client before 4.6.1 leaves the flag on the retry of a transactional message. */
    private static int prepared(Side side, DLedgerGroup group) throws Exception {
        Broker member = group.leader();
        group.createTopics("other");
        group.send("other", 600, Map.of());
        group.send(10);
        member.admin()
                .send(side.topic(), 0, Map.of(), "-1".getBytes(US_ASCII), MessageSysFlag.TRANSACTION_PREPARED_TYPE);
        group.send(10);
        group.crash(member);
        DLedgerGroup.start(member);
        return count(side, member, 20);
    }

    private static int recreated(Side side, DLedgerGroup group) throws Exception {
        Broker leader = group.leader();
        group.send(32);
        leader.admin().deleteTopic(side.topic());
        leader.admin().createTopic(side.topic(), Traffic.QUEUES);
        group.send(48);
        if (side.hasPlugin()) {
            group.verdict().awaitProtected(group.members);
            awaitExceptions(side, List.of("reused-offsets"));
        }
        // The exception's remedy.
        for (Broker member : group.members) {
            member.admin().deleteTopic(side.topic());
        }
        group.createTopics(side.topic());
        group.send(20);
        if (side.hasPlugin()) {
            awaitExceptions(side, List.of());
        }
        return count(side, group.replicas.others(leader).get(0), 20);
    }

    private static void awaitExceptions(Side side, List<String> kinds) {
        Tidemark.awaitValue(
                "the verdict's exceptions",
                () -> side.stage().tidemark().client().checkBrokerCoverage().get(0).uncovered().stream()
                        .map(Uncovered::kind)
                        .toList(),
                kinds);
    }

    private static int count(Side side, Broker member, int expected) throws IOException {
        member.awaitDispatched();
        int found = Traffic.copies(member, side.topic(), Traffic.QUEUES).size();
        if (side.hasPlugin()) {
            Report.requireEqual("the messages of " + member, found, expected);
        }
        return found;
    }
}
