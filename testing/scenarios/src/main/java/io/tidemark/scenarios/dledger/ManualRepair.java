package io.tidemark.scenarios.dledger;

import io.tidemark.core.protocol.verdict.Uncovered;
import io.tidemark.scenarios.replicated.DLedgerGroup;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Recipe;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.util.List;
import java.util.Properties;

/** A DLedger member has damage that the plug-in does not repair, and an operator repairs it with the commands of the manual. */
public record ManualRepair(Distribution release, boolean usesRocksDb) implements Scenario {
    private static final String PAGE = "reference/rocketmq-bugs.md";

    @Override
    public String name() {
        return "dledger-repair-" + (usesRocksDb ? "rocksdb" : release.version());
    }

    @Override
    public String description() {
        return "RocketMQ " + release.version() + " with DLedger: the manual's repair of a damaged member"
                + (usesRocksDb ? " with RocksDB queues" : "");
    }

    @Override
    public void run(Stage stage) throws Exception {
        new Replication.DLedger(release).startStage(stage);
        Sides<Integer> lacking = DLedgerGroup.onBothSides(stage, this::damageAndRepair);
        stage.report()
                .require(
                        "before the repair, both sides lack messages: " + lacking,
                        lacking.stock() > 0 && lacking.plugin() > 0);
    }

    /** Returns the number of messages that the member lacked before its repair. */
    private int damageAndRepair(Side side) throws Exception {
        DLedgerGroup group = new DLedgerGroup(
                side,
                release,
                members ->
                        members.forEach(member -> member.set("storeType", usesRocksDb ? "defaultRocksDB" : "default")));
        group.send(400);
        Broker member = group.replicas.others(group.leader()).get(0);
        if (usesRocksDb) {
            // With RocksDB, the recovery's cut races with its indexing. Queues that are only deleted always stay empty.
            member.stop();
            ClusterNode.deleteTree(member.store().resolve("consumequeue"));
        } else {
            group.crash(member);
        }
        if (side.hasPlugin() && !usesRocksDb) {
            member.set("tidemarkMode", "observe");
        }
        DLedgerGroup.start(member);
        int before = group.lacking(member);
        group.send(8);
        if (side.hasPlugin()) {
            group.checkDamaged(member);
            List<String> records = group.history("damaged-queues");
            side.stage()
                    .report()
                    .require(
                            "the history has " + records,
                            records.size() == 1 && records.get(0).contains("messages=" + before + ")"));
        }

        repair(member);
        group.makeLeader(member);
        group.send(40);
        for (Broker each : group.members) {
            int after = group.lacking(each);
            side.stage().report().require("%s lacks %d of 448 messages".formatted(each, after), after == 0);
        }
        if (side.hasPlugin()) {
            group.verdict().awaitProtected(group.members);
            List<String> exceptions = side.stage().tidemark().client().checkBrokerCoverage().get(0).uncovered().stream()
                    .map(Uncovered::kind)
                    .toList();
            side.stage()
                    .report()
                    .require(
                            "the verdict is PROTECTED, with the exceptions " + exceptions,
                            exceptions.equals(usesRocksDb ? List.of("rocksdb-queues") : List.of()));
            List<String> saved = group.history("repaired-queues");
            side.stage().report().require("the operator's rebuild counts as no gain: " + saved, saved.isEmpty());
        }
        group.replicas.kill();
        return before;
    }

    static void repair(Broker member) throws IOException, InterruptedException {
        Recipe steps = new Recipe(PAGE, new Recipe(PAGE).find("### Repair a replica(.*?)\n## "));
        Properties settings = DLedgerGroup.settings(member);
        member.stop();
        execute(steps.next("rm -rf"), member);
        // The stock side tests RocketMQ's own rebuild, which is also an observer's.
        member.unset("tidemarkMode");
        settings.remove("tidemarkMode");
        DLedgerGroup.start(member);
        execute(steps.next("sed "), member);
        Report.requireEqual("the steps that did not run", steps.remaining(), List.of());
        Report.requireEqual("the settings after the repair", DLedgerGroup.settings(member), settings);
    }

    /** Runs commands, and adopts their changes to broker.conf, which the harness writes again for each start. */
    private static void execute(String commands, Broker member) throws IOException {
        DLedgerGroup.settings(member).stringPropertyNames().forEach(member::unset);
        ProcessBuilder shell = new ProcessBuilder("sh", "-eu");
        shell.environment().put("STORE", member.store().toString());
        shell.environment().put("CONF", DLedgerGroup.settingsFile(member).toString());
        EndedProgram.of(shell, commands).requireSuccess();
        DLedgerGroup.settings(member).forEach((key, value) -> member.set(key.toString(), value));
    }
}
