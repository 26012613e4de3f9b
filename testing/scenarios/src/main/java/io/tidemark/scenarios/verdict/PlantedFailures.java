package io.tidemark.scenarios.verdict;

import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.scenarios.progress.ProgressScenario;
import io.tidemark.scenarios.replicated.Intervals;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.run.VerdictWatch;
import io.tidemark.testkit.Machine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Byteman makes the plug-in's hooks throw on RocketMQ's threads, in a master and its slave. */
record PlantedFailures(boolean usesDledger) implements Scenario {

    /** Each method, and what the verdict calls it. */
    private Map<String, String> hooks() {
        return usesDledger
                ? Map.of("FollowerCopies.safeCopy", "code 43", "DledgerStore.recordDeletion", "deleted topics")
                : Map.of(
                        "OwnWrites.dispatch", "own writes",
                        "OwnWrites.pops", "copied offsets",
                        "TimerRewind.dispatch", "rewind of timers",
                        "TimerDeliveries.isStale", "due timers",
                        "Replicator.beforeSave", "saves of offsets",
                        "PullHook.pull", "code 11",
                        "CommitHook.handle", "code 15",
                        "RuntimeInfo.escape", "code 28");
    }

    @Override
    public String name() {
        return usesDledger ? "failing-hooks-dledger" : "failing-hooks";
    }

    @Override
    public String description() {
        return "the plug-in's hooks throw: messages keep flowing, and the verdict names each hook";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication replication = usesDledger
                ? new Replication.DLedger(Distribution.V5_3, Intervals.SHORT, 2)
                : Replication.Controller.onFreePort(false);
        replication.startStage(stage);
        stage.allow("failed");
        Side side = stage.side(BrokerKind.PLUGIN);
        // The agent slows down the loading of classes.
        side.setForPlugin("tidemarkAttachTimeoutMillis", 20_000);
        List<Broker> members = replication.installMembers(side);
        Path trigger = stage.directory().resolve("fail");
        Path rules = Files.write(
                stage.directory().resolve("hooks.btm"),
                hooks().keySet().stream().map(method -> rule(method, trigger)).toList());
        for (Broker member : members) {
            ProgressScenario.enableTimers(member);
            member.addJvmOption("-javaagent:%s=script:%s"
                    .formatted(Machine.tree().resolve("testing/failover/target/bugs/byteman.jar"), rules));
        }
        Broker master = new ReplicaSet(side, replication, members).awaitMaster();
        side.createTopicAndGroup(master);
        master.admin().createTopic("deleted", 1);

        Files.createFile(trigger);
        master.admin().send(side.topic(), 0, Map.of(), new byte[1]);
        master.admin().send(side.topic(), 0, Map.of("TIMER_DELAY_SEC", "1"), new byte[1]);
        Tidemark.awaitValue(
                "the messages",
                () -> master.admin()
                        .pull(side.topic(), side.group(), 0, 0, 32, false)
                        .size(),
                2);
        RemotingCommand commit = master.admin().commitUnchecked(side.topic(), side.group(), 0, 2);
        stage.report()
                .require(
                        "a synchronous commit fails only if its hook does, and says that the broker has the offset",
                        usesDledger
                                ? commit.getCode() == 0
                                : String.valueOf(commit.getRemark()).contains("the broker has the offset"));
        master.admin().deleteTopic("deleted");
        master.awaitOffsetFlush();
        for (Broker member : members) {
            member.awaitLogOf(master);
            Tidemark.awaitValue(
                    "the offsets of " + member,
                    () -> member.admin().offsets(side.topic(), side.group()),
                    Map.of(0, 2L));
        }

        VerdictWatch verdicts = new VerdictWatch(stage.tidemark(), master.name());
        for (String hook : hooks().values()) {
            BrokerVerdict verdict = verdicts.await(
                    hook,
                    each -> each.members().stream()
                            .anyMatch(member -> member.cause().contains(hook)));
            stage.report()
                    .require("the verdict is UNPROTECTED, and names " + hook, verdict.verdict() == Verdict.UNPROTECTED);
        }
    }

    private static String rule(String method, Path trigger) {
        return """
                RULE %s
                CLASS %s
                BIND trigger = new java.io.File("%s"); thread = Thread.currentThread().getName()
                IF trigger.exists() && !thread.startsWith("tidemark-")
                DO throw new IllegalStateException("planted")
                ENDRULE
                """.formatted(method, method.replace(".", "\nMETHOD "), trigger);
    }
}
