package io.tidemark.scenarios.switchovers;

import static io.tidemark.scenarios.safety.Repeats.AT_MOST_STOCK;
import static io.tidemark.scenarios.safety.Repeats.NONE;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;
import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.IdleGroup;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.safety.Pair;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.SafetyScenario;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.Signals;
import java.util.List;

/** A master and its slave change roles, stall, or differ in whether they have the plug-in. */
public final class SlaveFaults {

    private SlaveFaults() {}

    public static List<SafetyScenario> all() {
        return List.of(
                new SafetyScenario(
                        "recreated-on-master",
                        "a topic is created again on the master only; the group reads the slave's old queues",
                        AT_MOST_STOCK,
                        SlaveFaults::recreatedOnMaster),
                new SafetyScenario(
                        "roles-swapped", "master and slave are swapped, and swapped back", NONE, SlaveFaults::swapped),
                new SafetyScenario(
                        "stalled-slave",
                        "the slave stays connected, but makes no progress",
                        AT_MOST_STOCK,
                        SlaveFaults::stalled),
                new SafetyScenario(
                        "master-without-jar",
                        "a slave takes over from a master that has neither the jar nor the plug-in's row",
                        AT_MOST_STOCK,
                        SlaveFaults::masterWithoutJar));
    }

    private static Received swapped(Trial trial) throws Exception {
        Pair pair = Pair.install(trial.side());
        pair.begin(trial, EARLY);
        Pair swapped = pair.swap();
        trial.advance(swapped.master(), LATE);
        return trial.finish(swapped.swap().master());
    }

    private static Received stalled(Trial trial) throws Exception {
        Pair pair = Pair.install(trial.side());
        Broker master = pair.master();
        pair.begin(trial, EARLY);
        Signals.send("STOP", pair.slave().process().process());
        trial.group().send(master, MESSAGES);
        trial.group().consumeUpTo(master, MESSAGES + LATE);
        trial.checkNotice(master, "stalled-slave");
        Signals.send("CONT", pair.slave().process().process());
        trial.check(
                "Tidemark gets the offsets once the slave continues",
                () -> trial.awaitInTidemark(master, MESSAGES + LATE));
        return trial.finish(master);
    }

    /** Runs RocketMQ 4.9, whose slave copies its master's offsets within seconds instead of a minute. */
    private static Received masterWithoutJar(Trial trial) throws Exception {
        // The slave has a table that was written without the plug-in.
        trial.allow("replaced-file", "diverged");
        Side side = trial.side();
        Pair pair = Pair.install(side, Distribution.V4_9, JavaRuntime.find(8));
        Broker master = trial.begin(pair.master(), MESSAGES, EARLY);
        master.stop();
        trial.withPlugin(master::removePlugin);
        trial.offsetFile(master).delete();
        master.start();
        trial.group().consumeUpTo(master, LATE);

        Broker slave = pair.slave();
        pair.launchSlave();
        slave.process()
                .await(
                        slave + " has copied its master's offsets",
                        () -> slave.admin().offsets(side.topic(), side.group()).equals(IdleGroup.allAt(LATE)));
        pair.awaitReplicated();
        return trial.finish(pair.failOver());
    }

    private static Received recreatedOnMaster(Trial trial) throws Exception {
        Pair pair = Pair.install(trial.side());
        // Without it, RocketMQ 5.3 fails to delete a topic.
        pair.master().set("timerWheelEnable", true);
        pair.begin(trial, EARLY);
        pair.master().admin().deleteTopic(trial.side().topic());
        trial.side().createTopicAndGroup(pair.master());
        trial.group().send(pair.master(), 30);
        trial.advance(pair.master(), 10);
        pair.awaitReplicated();
        pair.master().stop();
        trial.report()
                .require(
                        trial.side().name() + ": the slave still has the old queues",
                        pair.slave()
                                        .admin()
                                        .ends(trial.side().topic(), Traffic.QUEUES)
                                        .getOrDefault(0, 0L)
                                >= Trial.MESSAGES);
        trial.group().tryCommit(pair.slave(), Trial.MESSAGES);
        pair.master().start();
        return trial.finish(pair.master());
    }
}
