package io.tidemark.scenarios.variants;

import static io.tidemark.scenarios.safety.Repeats.AS_STOCK;
import static io.tidemark.scenarios.safety.Repeats.AT_MOST_STOCK;
import static io.tidemark.scenarios.safety.Repeats.NONE;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;
import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.scenarios.run.IdleGroup;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Build;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.ElectedPair;
import io.tidemark.scenarios.safety.ElectionScenario;
import io.tidemark.scenarios.safety.Pair;
import io.tidemark.scenarios.safety.RawGroup;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.SafetyScenario;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.testkit.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The released plug-in and nodes together with today's. After a kill, the last synchronous commit must be served, unless today's jar finds no lineage. */
public final class MixedReleases {

    private MixedReleases() {}

    public static List<Scenario> all() {
        List<Scenario> all = new ArrayList<>(withoutLineages());
        Release.since("0.3.0").forEach(release -> all.addAll(with(release.version())));
        return all;
    }

    private static List<Scenario> withoutLineages() {
        return List.of(
                new SafetyScenario(
                        "released-jar",
                        "the 0.2.0 jar with today's nodes; the broker is killed",
                        NONE,
                        stage -> startWith(Build.released(), stage),
                        trial -> releasedJar(trial, Build.released())),
                new SafetyScenario(
                        "released-nodes",
                        "today's jar with 0.2.0 nodes; the broker is killed, and follows a reset made meanwhile",
                        AS_STOCK,
                        stage -> stage.start(Build.released(), 1, Distribution.V5_5, Map.of()),
                        MixedReleases::resetWhileDown),
                new SafetyScenario(
                        "released-master",
                        "a master with the 0.2.0 jar is killed, and a slave with today's is promoted",
                        AT_MOST_STOCK,
                        stage -> startWith(Build.released(), stage),
                        trial -> {
                            trial.allow("old-format");
                            return failOver(trial, Pair::master);
                        }),
                new SafetyScenario(
                        "released-slave",
                        "a master with today's jar is killed, and a slave with the 0.2.0 jar is promoted",
                        NONE,
                        stage -> startWith(Build.released(), stage),
                        trial -> failOver(trial, Pair::slave)));
    }

    private static List<Scenario> with(String version) {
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
                    if (version.equals("0.3.0")) {
                        // That release can raise it when a healthy slave joins.
                        trial.allow("stalled-slave");
                    }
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

    /** The stock side resets at the broker once that is back. */
    private static Received resetWhileDown(Trial trial) throws Exception {
        // The reset moves all of the broker's positions back.
        trial.allow("rewound");
        Side side = trial.side();
        Broker broker = trial.begin(LATE);
        trial.offsetFile(broker).awaitSaved(LATE);
        broker.kill();
        trial.withPlugin(() -> trial.tidemark().reset(broker, side.topic(), side.group(), IdleGroup.allAt(0)));
        broker.start();
        if (!side.hasPlugin()) {
            broker.admin().resetByTime(side.topic(), side.group(), 1);
        }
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
