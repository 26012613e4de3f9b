package io.tidemark.scenarios.switchovers;

import static io.tidemark.scenarios.run.Report.requireEqual;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;

import io.tidemark.scenarios.fault.Link;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.IdleGroup;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.safety.Pair;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.Repeats;
import io.tidemark.scenarios.safety.SafetyScenario;
import io.tidemark.scenarios.safety.Trial;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A fixed slave lacks its master's last message, so it cannot prove Tidemark's offsets. An operator promotes it by a restart. */
public record RestartedSlave(Distribution release, Ending ending) implements SafetyScenario.Script {

    /** How the slave's process ends before its promotion. */
    enum Ending {
        STOPPED("stopped", "is stopped"),
        KILLED("killed", "is killed"),
        TWICE("twice", "is killed, runs as slave again, is stopped");

        private final String suffix;
        private final String label;

        Ending(String suffix, String label) {
            this.suffix = suffix;
            this.label = label;
        }
    }

    public static List<SafetyScenario> all() {
        return List.of(
                scenario(Distribution.V4_9, Ending.STOPPED),
                scenario(Distribution.V5_5, Ending.KILLED),
                scenario(Distribution.V5_3, Ending.TWICE));
    }

    private static SafetyScenario scenario(Distribution release, Ending ending) {
        return new SafetyScenario(
                "standby-" + ending.suffix,
                "a lagging slave of RocketMQ " + release.version() + " " + ending.label + ", and starts as master",
                Repeats.NONE,
                new RestartedSlave(release, ending));
    }

    @Override
    public Received run(Trial trial) throws Exception {
        Side side = trial.side();
        Pair pair =
                Pair.install(side, release, release == Distribution.V4_9 ? JavaRuntime.find(8) : JavaRuntime.current());
        Broker master = pair.master();
        Broker slave = pair.slave();
        Link replication = side.stage().own(new Link(master.replicationPort()));
        trial.begin(master, Trial.MESSAGES, EARLY);
        master.admin().advertiseReplicationPort(replication.port());
        pair.launchSlave();
        slave.awaitStarted();
        pair.awaitReplicated();
        if (release != Distribution.V4_9) {
            // RocketMQ 4 rejects that on a slave, but copies them within seconds.
            side.createTopicAndGroup(slave);
        }
        // A slave of 5.5.0 gets no copies. Any other gets the next one only after the master has died.
        if (release != Distribution.V5_5) {
            slave.process()
                    .await(
                            slave + " has copied its master's offsets",
                            () -> offsets(side, slave).equals(IdleGroup.allAt(EARLY)));
        } else {
            slave.awaitOffsetFlush();
        }
        trial.advance(master, LATE);
        replication.cut();
        trial.checkpointUnrelated(master);
        long end = master.admin().logEnd();
        master.kill();
        requireEqual("the slave lacks the message", slave.admin().logEnd() < end, true);
        requireEqual(
                "the slave has copied the last offsets", offsets(side, slave).containsValue(LATE), false);

        end(slave);
        Replication.MasterAndSlave.promote(slave);
        slave.start();
        return trial.finish(slave);
    }

    private void end(Broker slave) throws IOException, InterruptedException {
        if (ending != Ending.STOPPED) {
            slave.kill();
        }
        if (ending == Ending.TWICE) {
            slave.launch();
            slave.awaitStarted();
        }
        if (ending != Ending.KILLED) {
            slave.stop();
        }
    }

    private static Map<Integer, Long> offsets(Side side, Broker broker) throws IOException {
        return broker.admin().offsets(side.topic(), side.group());
    }
}
