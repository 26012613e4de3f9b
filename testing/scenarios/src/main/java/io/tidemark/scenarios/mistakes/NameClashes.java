package io.tidemark.scenarios.mistakes;

import static io.tidemark.scenarios.rocketmq.PluginWarning.TIMED_OUT_LOAD;
import static io.tidemark.scenarios.safety.Repeats.AT_MOST_STOCK;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;
import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.SafetyScenario;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.testkit.cluster.Signals;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Two RocketMQ clusters have a broker of the same name, and share Tidemark. Both brokers stop, and the fenced one starts
 * first. They also share the stage's name server, which the raw requests do not use.
 */
public final class NameClashes {

    /** Longer than a new master takes to find that the holder of the claim is dead. */
    private static final Duration TAKEOVER = Duration.ofSeconds(5);

    private NameClashes() {}

    public static List<SafetyScenario> all() {
        return List.of(
                new SafetyScenario(
                        "same-broker-name",
                        "two clusters have the same brokerName, and the fenced broker starts first",
                        AT_MOST_STOCK,
                        trial -> run(trial, false)),
                new SafetyScenario(
                        "same-cluster-name",
                        "the same, and the clusters also have the same brokerClusterName",
                        AT_MOST_STOCK,
                        trial -> run(trial, true)));
    }

    private static Received run(Trial trial, boolean sameClusterName) throws Exception {
        // A fenced broker cannot load.
        trial.allow("name-clash", "other-log", TIMED_OUT_LOAD);
        Broker second = trial.install("second");
        if (!sameClusterName) {
            // Each message contains this name. With one of the same length, both logs also have the same length.
            second.set("brokerClusterName", "another-" + second.name());
        }
        Broker first = trial.begin(LATE);
        start(second);
        trial.side().createTopicAndGroup(second);
        trial.group().send(second, MESSAGES);
        trial.group().consumeUpTo(second, EARLY);
        trial.check("the second broker is fenced", () -> awaitFenced(second));
        // The first broker runs a little longer, so that Tidemark's copy is the later one by the clock.
        Signals.send("TERM", second.process().process());
        trial.letPublish(first);
        Broker.stopAll(second, first);

        start(second);
        trial.withPlugin(
                () -> Trial.holdsWithin(TAKEOVER, () -> Trial.state(second).equals("ATTACHED")));
        trial.checkNotice(second, sameClusterName ? "other-log" : "name-clash");
        if (!sameClusterName) {
            trial.check(
                    "the broker of the other cluster stays fenced",
                    () -> Report.requireEqual("tidemarkState", Trial.state(second), "FENCED"));
        }
        trial.group().drain(second);
        trial.letPublish(second);
        second.stop();

        // Tidemark may now have the second broker's offsets, which would skip the first broker's backlog.
        first.start();
        return trial.finish(first);
    }

    private static void start(Broker broker) throws IOException {
        broker.launch();
        broker.awaitStarted();
    }

    private static void awaitFenced(Broker broker) {
        Tidemark.awaitValue("tidemarkState", () -> Trial.state(broker), "FENCED");
    }
}
