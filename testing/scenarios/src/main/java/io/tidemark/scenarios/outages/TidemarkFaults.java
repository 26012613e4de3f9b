package io.tidemark.scenarios.outages;

import static io.tidemark.scenarios.rocketmq.PluginWarning.TIMED_OUT_LOAD;
import static io.tidemark.scenarios.safety.Repeats.AT_MOST_STOCK;
import static io.tidemark.scenarios.safety.Repeats.NONE;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;
import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.ShiftedClock;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.safety.Directories;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.SafetyScenario;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tidemark loses its data, returns to older data, or is away at a bad moment. */
public final class TidemarkFaults {

    /** Longer than the 15 s for which a new master waits for the holder of its claim to turn out dead. */
    private static final Duration OUTAGE = Duration.ofSeconds(16);

    private static final Duration CLOCK_ERROR = Duration.ofHours(1);

    private TidemarkFaults() {}

    public static List<SafetyScenario> all() {
        return List.of(
                new SafetyScenario(
                        "tidemark-wiped",
                        "Tidemark loses its data while the broker runs, and again while it is stopped",
                        AT_MOST_STOCK,
                        TidemarkFaults::wiped),
                new SafetyScenario(
                        "tidemark-restored",
                        "Tidemark is restored from an old copy while the broker is stopped",
                        AT_MOST_STOCK,
                        TidemarkFaults::restored),
                new SafetyScenario(
                        "clock-behind",
                        "broker and Tidemark crash, and the broker runs alone with its clock an hour behind",
                        AT_MOST_STOCK,
                        TidemarkFaults::clockBehind),
                new SafetyScenario(
                        "contested-claim",
                        "Tidemark stalls while a master with a new address waits for the claim",
                        NONE,
                        TidemarkFaults::contestedClaim));
    }

    private static Received wiped(Trial trial) throws Exception {
        Broker broker = trial.begin(EARLY);
        trial.withPlugin(() -> wipe(trial.tidemark().cluster()));
        trial.check("the running broker fills Tidemark again", () -> trial.awaitInTidemark(broker, EARLY));
        trial.group().consumeUpTo(broker, LATE);
        broker.stop();
        trial.withPlugin(() -> wipe(trial.tidemark().cluster()));
        broker.start();
        trial.check("the starting broker fills Tidemark again", () -> trial.awaitInTidemark(broker, LATE));
        return trial.finish(broker);
    }

    private static void wipe(LocalCluster cluster) throws IOException {
        cluster.killAll();
        for (ClusterNode node : cluster.nodes()) {
            node.wipe();
        }
        cluster.form();
    }

    private static Received restored(Trial trial) throws Exception {
        Broker broker = trial.begin(EARLY);
        LocalCluster cluster = trial.tidemark().cluster();
        Map<Path, Path> copies = new HashMap<>();
        trial.withPlugin(() -> {
            cluster.pauseAll();
            for (ClusterNode node : cluster.nodes()) {
                copies.put(node.data(), Directories.copy(node.data()));
            }
            cluster.resumeAll();
        });
        trial.advance(broker, LATE);
        broker.stop();
        trial.withPlugin(() -> {
            cluster.killAll();
            for (Map.Entry<Path, Path> copy : copies.entrySet()) {
                Directories.replace(copy.getKey(), copy.getValue());
            }
            cluster.start();
        });
        trial.awaitInTidemark(broker, EARLY);
        broker.start();
        return trial.finish(broker);
    }

    private static Received clockBehind(Trial trial) throws Exception {
        trial.allow(TIMED_OUT_LOAD);
        ShiftedClock clock = new ShiftedClock(trial.side().directory().resolve("java"));
        Broker broker = trial.side().broker("broker", Distribution.V5_5, clock.java());
        trial.begin(broker, MESSAGES, EARLY);
        trial.offsetFile(broker).awaitSaved(EARLY);
        // Tidemark's copy is then later than the file, as after most crashes.
        trial.letPublish(broker);
        broker.kill();
        trial.withPlugin(trial.tidemark().cluster()::killAll);

        clock.shift(CLOCK_ERROR.negated());
        broker.launch();
        broker.awaitStarted();
        long bootMillis =
                Long.parseLong(String.valueOf(broker.admin().runtimeInfo().get("bootTimestamp")));
        Report.requireEqual(
                "the broker's clock is behind",
                Instant.ofEpochMilli(bootMillis).isBefore(Instant.now().minus(CLOCK_ERROR)),
                true);
        trial.group().consumeUpTo(broker, LATE);
        broker.stop();

        trial.withPlugin(trial.tidemark().cluster()::start);
        clock.shift(Duration.ZERO);
        broker.start();
        return trial.finish(broker);
    }

    private static Received contestedClaim(Trial trial) throws Exception {
        trial.allow(TIMED_OUT_LOAD, "late-load");
        Broker moved = trial.move(trial.begin(LATE));
        moved.launch();
        moved.awaitStarted();
        trial.withPlugin(() -> {
            trial.tidemark().cluster().pauseAll();
            trial.side()
                    .stage()
                    .report()
                    .fault(
                            "Tidemark stalls before the broker has attached",
                            !Trial.state(moved).equals("ATTACHED"));
            Thread.sleep(OUTAGE.toMillis());
            trial.tidemark().cluster().resumeAll();
        });
        trial.check(
                "the broker attaches once Tidemark continues",
                () -> Tidemark.awaitValue("tidemarkState", () -> Trial.state(moved), "ATTACHED"));
        return trial.group().drain(moved);
    }
}
