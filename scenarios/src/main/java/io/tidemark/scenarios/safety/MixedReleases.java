package io.tidemark.scenarios.safety;

import static io.tidemark.scenarios.safety.Repeats.NONE;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;
import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Build;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The released plug-in and nodes together with today's. After a kill, the last synchronous commit must be served. */
final class MixedReleases {

    private MixedReleases() {}

    static List<SafetyScenario> all() {
        return List.of(
                new SafetyScenario(
                        "released-jar",
                        "the released jar with today's nodes; the broker is killed",
                        NONE,
                        MixedReleases::startWithRelease,
                        MixedReleases::releasedJar),
                new SafetyScenario(
                        "released-nodes",
                        "today's jar with the released nodes; the broker is killed",
                        NONE,
                        stage -> stage.start(Build.released(), 1, Distribution.V5_5, Map.of()),
                        trial -> restart(trial, trial.install("broker"))),
                new SafetyScenario(
                        "released-master",
                        "a master with the released jar is killed, and a slave with today's is promoted",
                        NONE,
                        MixedReleases::startWithRelease,
                        trial -> failOver(trial, Pair::master)),
                new SafetyScenario(
                        "released-slave",
                        "a master with today's jar is killed, and a slave with the released one is promoted",
                        NONE,
                        MixedReleases::startWithRelease,
                        trial -> failOver(trial, Pair::slave)));
    }

    /** Skips the scenario before any process starts if the release is missing. */
    private static void startWithRelease(Stage stage) throws IOException {
        stage.report().note("released jar: " + Build.released().plugin());
        stage.start(1);
    }

    private static Received releasedJar(Trial trial) throws Exception {
        Broker broker = trial.install("broker");
        trial.withPlugin(() -> broker.installPlugin(Build.released().plugin()));
        return restart(trial, broker);
    }

    private static Received restart(Trial trial, Broker broker) throws Exception {
        trial.begin(broker, MESSAGES, EARLY);
        commitLast(trial, broker);
        broker.kill();
        broker.start();
        return trial.finish(broker);
    }

    private static Received failOver(Trial trial, Function<Pair, Broker> withReleasedJar) throws Exception {
        Pair pair = Pair.install(trial.side());
        trial.withPlugin(
                () -> withReleasedJar.apply(pair).installPlugin(Build.released().plugin()));
        pair.begin(trial, EARLY);
        commitLast(trial, pair.master());
        return trial.finish(pair.failOver());
    }

    private static void commitLast(Trial trial, Broker broker) throws IOException {
        trial.group().consumeUpTo(broker, LATE);
        trial.group().commit(broker, LATE);
    }
}
