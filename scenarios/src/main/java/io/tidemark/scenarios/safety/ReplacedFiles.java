package io.tidemark.scenarios.safety;

import static io.tidemark.scenarios.safety.Repeats.AS_STOCK;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;

import io.tidemark.scenarios.rocketmq.Broker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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
                        "old-file-latest",
                        "the last periodic save is put back after a clean stop, with its file times",
                        AS_STOCK,
                        ReplacedFiles::putBackLatest),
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

    /** That is the last file that the plug-in has seen on disk, because the JVM ends just after the last save. */
    private static Received putBackLatest(Trial trial) throws Exception {
        Broker broker = trial.begin(EARLY);
        trial.offsetFile(broker).awaitSaved(EARLY);
        broker.awaitOffsetFlush();
        Path kept = broker.installation().home().resolve("kept.json");
        Files.copy(broker.offsetFile(), kept, StandardCopyOption.COPY_ATTRIBUTES);
        trial.advance(broker, LATE);
        broker.stop();
        Files.move(kept, broker.offsetFile(), StandardCopyOption.REPLACE_EXISTING);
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
