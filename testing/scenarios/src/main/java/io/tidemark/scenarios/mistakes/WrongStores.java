package io.tidemark.scenarios.mistakes;

import static io.tidemark.scenarios.safety.Repeats.AT_MOST_STOCK;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;
import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.safety.Directories;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.SafetyScenario;
import io.tidemark.scenarios.safety.Trial;
import java.nio.file.Path;
import java.util.List;

/** A broker runs once on a store that is not its own, or on a part of its own, and then on its real store again. */
public final class WrongStores {

    private WrongStores() {}

    public static List<SafetyScenario> all() {
        return List.of(
                new SafetyScenario(
                        "empty-store",
                        "the broker starts once on an empty directory",
                        AT_MOST_STOCK,
                        WrongStores::empty),
                new SafetyScenario(
                        "wrong-store",
                        "the broker starts once on an empty directory, and clients use it",
                        AT_MOST_STOCK,
                        WrongStores::used),
                new SafetyScenario(
                        "no-commitlog",
                        "the broker starts once without commitlog/",
                        AT_MOST_STOCK,
                        trial -> withoutLog(trial, 0)),
                new SafetyScenario(
                        "no-commitlog-sends",
                        "the broker starts once without commitlog/, and a few messages arrive",
                        AT_MOST_STOCK,
                        trial -> withoutLog(trial, 5)),
                new SafetyScenario(
                        "stale-log",
                        "the broker starts once on an old copy of its store, with a shorter log",
                        AT_MOST_STOCK,
                        trial -> stale(trial, 40, "short-log", "replaced-file")),
                new SafetyScenario(
                        "stale-offsets",
                        "the broker starts once on an old copy of its store, with the same log",
                        AT_MOST_STOCK,
                        trial -> stale(trial, MESSAGES, "replaced-file")));
    }

    private static Received empty(Trial trial) throws Exception {
        Broker broker = trial.begin(LATE);
        broker.stop();
        Path real = Directories.moveAside(broker.store());
        broker.start();
        trial.checkNotice(broker, "other-log", "short-log");
        trial.letPublish(broker);
        trial.check(
                "a broker without offsets leaves Tidemark's as they are",
                () -> Report.requireEqual("they are unchanged", trial.isInTidemark(broker, LATE), true));
        return returnTo(real, trial, broker);
    }

    private static Received used(Trial trial) throws Exception {
        Broker broker = trial.begin(40);
        broker.stop();
        Path real = Directories.moveAside(broker.store());
        broker.start();
        trial.checkNotice(broker, "other-log", "short-log");
        trial.side().createTopicAndGroup(broker);
        // This log grows as long as the real one, so only its content tells them apart.
        trial.group().send(broker, MESSAGES);
        trial.group().consumeUpTo(broker, LATE);
        trial.letPublish(broker);
        return returnTo(real, trial, broker);
    }

    private static Received withoutLog(Trial trial, int arriving) throws Exception {
        Broker broker = trial.begin(LATE);
        broker.stop();
        Path log = broker.store().resolve("commitlog");
        Path realLog = Directories.moveAside(log);
        // A broker without a log deletes its queues. Those that it builds instead do not fit the real log.
        Path queues = broker.store().resolve("consumequeue");
        Path realQueues = Directories.copy(queues);
        broker.start();
        trial.checkNotice(broker, "other-log", "short-log");
        trial.group().send(broker, arriving);
        trial.letPublish(broker);
        broker.stop();
        Directories.replace(log, realLog);
        Directories.replace(queues, realQueues);
        broker.start();
        return trial.finish(broker);
    }

    private static Received stale(Trial trial, int messagesInCopy, String... notices) throws Exception {
        // The real store returns after its copy has run.
        trial.allow("diverged");
        Broker broker = trial.begin(trial.install("broker"), messagesInCopy, EARLY);
        trial.offsetFile(broker).awaitSaved(EARLY);
        Path copy = Directories.snapshot(broker);
        trial.group().send(broker, MESSAGES - messagesInCopy);
        trial.advance(broker, LATE);
        broker.stop();
        Path real = Directories.moveAside(broker.store());
        Directories.replace(broker.store(), copy);
        broker.start();
        trial.checkNotice(broker, notices);
        trial.letPublish(broker);
        return returnTo(real, trial, broker);
    }

    private static Received returnTo(Path realStore, Trial trial, Broker broker) throws Exception {
        broker.stop();
        Directories.replace(broker.store(), realStore);
        broker.start();
        return trial.finish(broker);
    }
}
