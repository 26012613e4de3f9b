package io.tidemark.scenarios.mistakes;

import static io.tidemark.scenarios.safety.Repeats.AS_STOCK;
import static io.tidemark.scenarios.safety.Repeats.NONE;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.SafetyScenario;
import io.tidemark.scenarios.safety.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** An operator changes a stopped broker's files, or uses them without the plug-in. */
public final class ReplacedFiles {

    private ReplacedFiles() {}

    public static List<SafetyScenario> all() {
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
                        "edited-file", "the offset file is edited after a kill", AS_STOCK, ReplacedFiles::edit),
                new SafetyScenario(
                        "idle-without-jar",
                        "a kill loses a reset, and a run without the jar leaves the files as they are",
                        NONE,
                        ReplacedFiles::runWithoutJar),
                new SafetyScenario(
                        "plain-copy",
                        "after a kill, the store's files get new times, as in a plain copy",
                        NONE,
                        ReplacedFiles::loseTimes));
    }

    /** Restarts the broker so that it saves no further offsets by itself. */
    private static Broker beginWithoutSaves(Trial trial, long consumed) throws Exception {
        Broker broker = trial.begin(consumed);
        broker.stop();
        broker.set("flushConsumerOffsetInterval", 3_600_000);
        broker.start();
        // RocketMQ's first save comes after a fixed 10 s.
        Thread.sleep(11_000);
        return broker;
    }

    private static Received runWithoutJar(Trial trial) throws Exception {
        Broker broker = beginWithoutSaves(trial, LATE);
        broker.admin().resetByTime(trial.side().topic(), trial.side().group(), 1);
        trial.awaitInTidemark(broker, 0);
        trial.letPublish(broker);
        broker.kill();
        trial.withPlugin(broker::removePlugin);
        broker.start();
        broker.kill();
        trial.withPlugin(broker::installPlugin);
        return replay(trial, broker);
    }

    private static Received loseTimes(Trial trial) throws Exception {
        Broker broker = beginWithoutSaves(trial, EARLY);
        trial.advance(broker, LATE);
        broker.kill();
        try (Stream<Path> files = Files.walk(broker.store())) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
            }
        }
        broker.start();
        return trial.finish(broker);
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
