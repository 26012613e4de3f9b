package io.tidemark.scenarios.variants;

import static io.tidemark.scenarios.safety.Repeats.NONE;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;
import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Build;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.ElectedPair;
import io.tidemark.scenarios.safety.ElectionScenario;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.SafetyScenario;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.testkit.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The released plug-in and nodes together with today's. After a kill, the last synchronous commit must be served. */
public final class MixedReleases {

    private MixedReleases() {}

    public static List<Scenario> all() {
        String version = Release.predecessor().version();
        return List.of(
                new SafetyScenario(
                        "jar-" + version,
                        "the " + version + " jar with today's nodes; the broker is killed",
                        NONE,
                        stage -> startWith(Build.released(version), stage),
                        trial -> releasedJar(trial, Build.released(version))),
                new SafetyScenario(
                        "nodes-" + version,
                        "today's jar with " + version + " nodes; the broker is killed",
                        NONE,
                        stage -> stage.start(Build.released(version), 1, Distribution.V5_5, Map.of()),
                        trial -> restart(trial, trial.install("broker"))),
                new ElectionScenario(
                        "pair-nodes-" + version,
                        "a failover and back, with today's jars and " + version + " nodes",
                        NONE,
                        Distribution.V5_3,
                        () -> Build.released(version),
                        1,
                        MixedReleases::overAndBack),
                mixedPair(version, "master", ElectedPair::first),
                mixedPair(version, "slave", ElectedPair::second));
    }

    private static Scenario mixedPair(String version, String role, Function<ElectedPair, Broker> withReleasedJar) {
        return new ElectionScenario(
                role + "-" + version,
                "a failover and back; the first " + role + " has the " + version + " jar",
                NONE,
                Distribution.V5_3,
                (trial, pair) -> {
                    Path jar = Build.released(version).plugin();
                    trial.withPlugin(() -> withReleasedJar.apply(pair).installPlugin(jar));

                    return overAndBack(trial, pair);
                });
    }

    private static Received overAndBack(Trial trial, ElectedPair pair) throws Exception {
        pair.begin(EARLY);
        pair.awaitOffsetCopy();
        trial.advance(pair.master(), 2 * EARLY);
        trial.advance(pair.failOver(), 3 * EARLY);
        trial.sendUnrelated(pair.master());
        pair.startSlave();
        pair.awaitOffsetCopy();
        commitLast(trial, pair.master());
        return trial.finish(pair.failOver());
    }

    /** Skips the scenario before any process starts if the release is missing. */
    private static void startWith(Build release, Stage stage) throws IOException {
        stage.report().note("released jar: " + release.plugin());
        stage.start(1);
    }

    private static Received releasedJar(Trial trial, Build release) throws Exception {
        Broker broker = trial.install("broker");
        trial.withPlugin(() -> broker.installPlugin(release.plugin()));
        return restart(trial, broker);
    }

    private static Received restart(Trial trial, Broker broker) throws Exception {
        trial.begin(broker, MESSAGES, EARLY);
        commitLast(trial, broker);
        broker.kill();
        broker.start();
        return trial.finish(broker);
    }

    private static void commitLast(Trial trial, Broker broker) throws IOException {
        trial.group().consumeUpTo(broker, LATE);
        trial.group().commit(broker, LATE);
    }
}
