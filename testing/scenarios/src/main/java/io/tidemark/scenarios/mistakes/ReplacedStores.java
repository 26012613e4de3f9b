package io.tidemark.scenarios.mistakes;

import static io.tidemark.scenarios.safety.Repeats.AT_MOST_STOCK;
import static io.tidemark.scenarios.safety.Repeats.NONE;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;
import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.safety.Directories;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.SafetyScenario;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.testkit.cluster.ClusterNode;
import java.nio.file.Path;
import java.util.List;

/** A broker's store is lost, moved or restored, and stays that way. */
public final class ReplacedStores {

    private ReplacedStores() {}

    public static List<SafetyScenario> all() {
        return List.of(
                new SafetyScenario(
                        "store-lost",
                        "the store is lost for good, and the new log grows past the old offsets",
                        AT_MOST_STOCK,
                        ReplacedStores::lost),
                new SafetyScenario(
                        "store-moved",
                        "the broker is killed, and its store moves to another address",
                        NONE,
                        ReplacedStores::moved),
                new SafetyScenario(
                        "store-restored",
                        "the store is restored from a snapshot, and its log grows past the old offsets",
                        AT_MOST_STOCK,
                        ReplacedStores::restored));
    }

    private static Received lost(Trial trial) throws Exception {
        trial.allow("other-log", "short-log");
        Broker broker = trial.begin(LATE);
        broker.kill();
        ClusterNode.deleteTree(broker.store());
        broker.start();
        trial.side().createTopicAndGroup(broker);
        return growAndRestart(trial, broker);
    }

    private static Received moved(Trial trial) throws Exception {
        Broker moved = trial.move(trial.begin(LATE));
        moved.start();
        return trial.finish(moved);
    }

    private static Received restored(Trial trial) throws Exception {
        trial.allow("short-log");
        Broker broker = trial.begin(trial.install("broker"), 40, EARLY);
        trial.offsetFile(broker).awaitSaved(EARLY);
        Path snapshot = Directories.snapshot(broker);
        trial.group().send(broker, MESSAGES - 40);
        trial.advance(broker, LATE);
        broker.kill();
        Directories.replace(broker.store(), snapshot);
        broker.start();
        return growAndRestart(trial, broker);
    }

    /** After this restart, the queues' ends no longer show that the old offsets belong to other messages. */
    private static Received growAndRestart(Trial trial, Broker broker) throws Exception {
        trial.group().send(broker, MESSAGES);
        broker.stop();
        broker.start();
        return trial.finish(broker);
    }
}
