package io.tidemark.scenarios.progress;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.replicated.Intervals;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.MissingToolException;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.ElectedPair;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.testkit.cluster.FreePorts;
import io.tidemark.testkit.disk.SmallDisks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.rocketmq.common.message.MessageConst;

/** A master with a full disk gives up on timer messages and POP retries. Its successor must write them. */
record FullDisk() implements Scenario {
    private static final List<Long> POPPED = List.of(0L, 1L, 2L);
    private static final List<Long> TIMED = List.of(3L, 4L, 5L);

    /** Long enough to show a cursor that is only published late. */
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(18);

    @Override
    public String name() {
        return "own-full-disk";
    }

    @Override
    public String description() {
        return "a master with a full disk drops timer messages and POP retries, and a controller elects its slave";
    }

    @Override
    public void run(Stage stage) throws Exception {
        if (!SmallDisks.isAvailable()) {
            throw new MissingToolException("needs root, to mount a tmpfs");
        }
        Replication.Controller controller = new Replication.Controller(
                new FreePorts().next(Installation.HOST), true, Distribution.V5_5_1, Intervals.DEFAULT);
        stage.start(1, controller.release(), controller.nameServerSettings());
        Sides<List<Long>> received = stage.sideBySide(side -> run(new Trial(side), controller));
        Map.of("POP retries", POPPED, "timer messages", TIMED)
                .forEach((label, ids) -> stage.report()
                        .compare(
                                label + ", full disk",
                                received.map(all -> Tally.of(
                                        ids, all.stream().filter(ids::contains).toList()))));
    }

    private static List<Long> run(Trial trial, Replication.Controller controller) throws Exception {
        Side side = trial.side();
        Path disk = side.stage().own(new SmallDisks()).mount(side.directory().resolve("disk"), 64);
        ElectedPair pair = new ElectedPair(trial, controller);
        Broker old = pair.first();
        Broker next = pair.second();
        List.of(old, next).forEach(ProgressScenario::enableTimers);
        old.set("storePathCommitLog", disk.resolve("commitlog"));
        old.set("cleanResourceInterval", 100);
        pair.beginAlone(0);
        // RocketMQ first checks its disk a minute after its start.
        Instant checksDisk = Instant.now().plusSeconds(60);
        pair.startSlave();
        String topic = "dropped-" + side.name();
        old.admin().createTopic(topic, 1);
        next.process().await(next + " has the topic", () -> next.admin().hasTopic(topic));
        Thread.sleep(Math.max(0, Duration.between(Instant.now(), checksDisk).toMillis()));

        send(old, topic, POPPED, Map.of());
        Uncopied.abandon(old, topic, side.group(), Duration.ofSeconds(3));
        send(old, topic, TIMED, Map.of(MessageConst.PROPERTY_TIMER_DELAY_SEC, "8"));
        old.process()
                .await(
                        "the checkpoint is due",
                        () -> old.admin().ends(Uncopied.reviveTopic(old), 8).containsValue(1L));
        SmallDisks.fill(disk, 2 << 20);
        // A running slave would copy RocketMQ's own progress within seconds, and lose the messages on both sides.
        next.awaitLogOf(old);
        next.kill();
        old.process().await(old + " gives up on the retries", () -> Uncopied.hasPassedCheckpoint(old));
        Thread.sleep(AFTER_FAILURE.toMillis());
        Report.requireEqual("the end of the queue", old.admin().ends(topic, 1), Map.of(0, (long) POPPED.size()));
        trial.checkNotice(old, "failed-writes");
        old.kill();
        next.launch();
        return Uncopied.pop(
                pair.awaitPromotion(),
                topic,
                side.group(),
                Stream.concat(POPPED.stream(), TIMED.stream()).toList());
    }

    private static void send(Broker master, String topic, List<Long> ids, Map<String, String> properties)
            throws IOException {
        for (long id : ids) {
            master.admin().send(topic, 0, properties, Long.toString(id).getBytes(US_ASCII));
        }
        master.awaitDispatched();
    }
}
