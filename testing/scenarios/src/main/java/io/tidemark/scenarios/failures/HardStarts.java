package io.tidemark.scenarios.failures;

import static io.tidemark.scenarios.rocketmq.Distribution.V4_9;
import static io.tidemark.scenarios.run.Report.requireEqual;
import static io.tidemark.scenarios.safety.Repeats.NONE;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;
import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.IdlePositions;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.SafetyScenario;
import io.tidemark.scenarios.safety.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A single broker crashes, and its next start is slow or fails. */
final class HardStarts {

    private HardStarts() {}

    static List<Scenario> all() {
        return List.of(
                new SafetyScenario(
                        "new-address",
                        "a broker with 100,000 positions and delayed messages returns at a new address",
                        NONE,
                        HardStarts::newAddress),
                new SafetyScenario(
                        "failed-start",
                        "after a crash, one start fails on a zeroed topics.json, and the next succeeds",
                        NONE,
                        HardStarts::failedStart));
    }

    private static Received newAddress(Trial trial) throws Exception {
        Broker broker = trial.install("broker");
        IdlePositions.startWith(trial.side(), broker);
        trial.group().send(broker, MESSAGES);
        trial.advance(broker, EARLY);
        broker.awaitOffsetFlush();
        trial.deliver(broker, 1, 5);
        trial.advance(broker, LATE);
        Broker moved = trial.move(broker);
        moved.launch();
        moved.awaitListening();
        trial.group().consumeUpTo(moved, MESSAGES);
        Trial.awaitDelivered(moved, 1);
        return trial.finish(moved);
    }

    /** A 4.9 broker that cannot load its topics shuts down, and saves the offsets that it has not loaded yet. */
    private static Received failedStart(Trial trial) throws Exception {
        Broker broker = trial.begin(trial.side().broker("broker", V4_9, JavaRuntime.find(8)), MESSAGES, 70);
        broker.awaitOffsetFlush();
        broker.kill();
        Path topics = broker.store().resolve("config/topics.json");
        byte[] intact = Files.readAllBytes(topics);
        Files.write(topics, new byte[intact.length]);
        Files.write(topics.resolveSibling("topics.json.bak"), new byte[intact.length]);
        broker.launch();
        requireEqual("the start fails", broker.process().awaitExit() != 0, true);
        requireEqual(
                "the offset file still has the group",
                Files.readString(broker.offsetFile()).contains(trial.side().group()),
                false);

        Files.write(topics, intact);
        broker.start();
        trial.letPublish(broker);
        trial.check("Tidemark still has the offsets", () -> trial.awaitInTidemark(broker, 70));
        return trial.finish(broker);
    }
}
