package io.tidemark.scenarios.progress;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.replicated.Intervals;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.run.ReportedLosses;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.scenarios.traffic.Workload;
import io.tidemark.testkit.cluster.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.rocketmq.common.message.MessageConst;

/** A master loses the timer messages in its log's tail. Its successor's get the same offsets, and fall due after a fail-back. */
record TimerFailBack(Distribution release) implements Scenario {
    private static final List<Long> TRUNCATED =
            LongStream.range(100, 110).boxed().toList();
    private static final List<Long> REPLICATED = LongStream.range(0, 20).boxed().toList();
    private static final Duration DELAY = Duration.ofSeconds(20);

    /** A master saves its timer checkpoint every second, and a slave copies that every 3 s. */
    private static final long CHECKPOINT_MILLIS = 6_000;

    @Override
    public String name() {
        return "timer-fail-back-" + release.version();
    }

    @Override
    public String description() {
        return "a master whose log was truncated is master again when its successor's timer messages are due";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication controller =
                new Replication.Controller(new FreePorts().next(Installation.HOST), true, release, Intervals.SHORT);
        stage.start(1, release, controller.nameServerSettings());
        stage.allow("short-log");
        Sides<List<Long>> delivered = stage.sideBySide(side -> failBack(side, controller));
        stage.report()
                .require(
                        "with the plug-in, the topic has " + delivered.plugin(),
                        delivered.plugin().containsAll(REPLICATED));
        stage.report()
                .fault(
                        "a stock broker loses some, and has " + delivered.stock(),
                        !delivered.stock().containsAll(REPLICATED));
    }

    private static List<Long> failBack(Side side, Replication controller) throws Exception {
        List<Broker> members = controller.installMembers(side);
        members.forEach(ProgressScenario::enableTimers);
        ReplicaSet replicas = new ReplicaSet(side, controller, members);
        Broker first = replicas.awaitMaster();
        Broker second = replicas.others(first).get(0);
        first.admin().createTopic(side.topic(), 1);
        Workload.TIMER.prepare(first);
        replicas.awaitConfigCopied(first);
        schedule(first, side.topic(), List.of(99L), Duration.ofHours(1));
        replicas.awaitReplicated(first);
        ReportedLosses.expect(side, "timer-fail-back");

        second.kill();
        schedule(first, side.topic(), TRUNCATED, Duration.ofHours(1));
        first.kill();
        second.launch();
        replicas.awaitMasterAmong(List.of(second));
        replicas.startKilledMembers();
        replicas.awaitReplicated(second);

        schedule(second, side.topic(), REPLICATED, DELAY);
        replicas.awaitReplicated(second);
        second.kill();
        replicas.awaitMasterAmong(List.of(first));
        Trial.holdsWithin(
                DELAY.plusSeconds(5),
                () -> Traffic.copies(first, side.topic(), 1).containsAll(REPLICATED));
        return Traffic.copies(first, side.topic(), 1).stream().sorted().toList();
    }

    private static void schedule(Broker master, String topic, List<Long> ids, Duration delay)
            throws IOException, InterruptedException {
        Map<String, String> due = Map.of(MessageConst.PROPERTY_TIMER_DELAY_SEC, Long.toString(delay.toSeconds()));
        for (long id : ids) {
            master.admin().send(topic, 0, due, Long.toString(id).getBytes(US_ASCII));
        }
        master.process()
                .await(
                        master + " has indexed the messages",
                        () -> Workload.TIMER.accepted(master, topic).containsAll(ids));
        Thread.sleep(CHECKPOINT_MILLIS);
    }
}
