package io.tidemark.scenarios.safety;

import static io.tidemark.scenarios.safety.Repeats.AS_STOCK;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;

import io.tidemark.scenarios.rocketmq.Broker;
import java.util.List;

/** An operator changes the offset file of a stopped broker, to make a group read messages again. */
final class ReplacedFiles {

    private ReplacedFiles() {}

    static List<SafetyScenario> all() {
        return List.of(
                new SafetyScenario(
                        "old-file",
                        "an older offset file is put back after a clean stop",
                        AS_STOCK,
                        trial -> putBack(trial, false)),
                new SafetyScenario(
                        "old-file-kill",
                        "an older offset file is put back after a kill",
                        AS_STOCK,
                        trial -> putBack(trial, true)),
                new SafetyScenario(
                        "edited-file", "the offset file is edited after a kill", AS_STOCK, ReplacedFiles::edit));
    }

    private static Received putBack(Trial trial, boolean killed) throws Exception {
        Broker broker = trial.begin(EARLY);
        String older = trial.offsetFile(broker).awaitSaved(EARLY);
        trial.advance(broker, LATE);
        if (killed) {
            killOnceSaved(trial, broker);
        } else {
            broker.stop();
        }
        trial.offsetFile(broker).replace(older);
        return replay(trial, broker);
    }

    private static Received edit(Trial trial) throws Exception {
        Broker broker = trial.begin(LATE);
        killOnceSaved(trial, broker);
        trial.offsetFile(broker).edit(EARLY);
        return replay(trial, broker);
    }

    /** Before the broker has saved a newer file, the older one is just what a kill leaves behind. */
    private static void killOnceSaved(Trial trial, Broker broker) throws Exception {
        trial.offsetFile(broker).awaitSaved(LATE);
        trial.letPublish(broker);
        broker.kill();
    }

    private static Received replay(Trial trial, Broker broker) throws Exception {
        broker.start();
        trial.checkNotice(broker, "replaced-file");
        return trial.finish(broker);
    }
}
