package io.tidemark.scenarios.switchovers;

import static io.tidemark.scenarios.rocketmq.PluginWarning.TIMED_OUT_LOAD;

import io.tidemark.client.TidemarkException;
import io.tidemark.scenarios.replicated.QueueOffsets;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Producer;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionTimeoutException;

/**
 * A slave that lacks the last 3 s of the log becomes master. Tidemark's offsets are then beyond the ends of its queues,
 * where it stores new messages.
 */
public record LaggingSlave(Variant variant) implements Scenario {
    private static final Duration LAG = Duration.ofSeconds(3);

    /** Who promotes the slave, and what happens before the consumer returns. */
    public enum Variant {
        /** An operator restarts the slave as master. The producer returns after the consumer. */
        MANUAL("manual", "promoted by hand"),
        /** The controller elects the slave, and its queues grow past the old offsets. */
        GROWN("grown", "queues grown"),
        /** As {@link #GROWN}, but Tidemark is down from before the election until the queues have grown. */
        DETACHED("detached", "queues grown while detached");

        private final String suffix;
        private final String label;

        Variant(String suffix, String label) {
            this.suffix = suffix;
            this.label = label;
        }
    }

    @Override
    public String name() {
        return "lagging-" + variant.suffix;
    }

    @Override
    public String description() {
        return "a slave that lacks 3 s of the log becomes master: " + variant.label;
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.allow("short-log");
        Replication replication = variant == Variant.MANUAL
                ? new Replication.MasterAndSlave(false)
                : Replication.Controller.onFreePort(true);
        replication.startStage(stage);
        stage.report().compare("lagging slave, " + variant.label, stage.sideBySide(side -> run(side, replication)));
    }

    private Tally run(Side side, Replication replication) throws Exception {
        ReplicaSet replicas = new ReplicaSet(side, replication);
        Broker old = replicas.awaitMaster();
        Broker slave = replicas.others(old).get(0);
        Traffic traffic = replicas.traffic(old);
        side.meet();
        traffic.start();
        Map<Integer, Long> oldEnds = runAheadAndDie(side, replicas, traffic, old, slave);

        boolean detached = side.hasPlugin() && variant == Variant.DETACHED;
        if (detached) {
            side.stage().allow(TIMED_OUT_LOAD);
            side.stage().tidemark().cluster().killAll();
        }
        if (variant == Variant.MANUAL) {
            Replication.MasterAndSlave.promote(slave);
        }
        slave.launch();
        slave.awaitStarted();
        replicas.awaitElected(List.of(slave));
        if (detached) {
            slave.awaitPluginState("DETACHED");
        }
        if (variant != Variant.MANUAL) {
            grow(side, traffic.producer(), slave, oldEnds);
        }
        if (detached) {
            side.stage().tidemark().cluster().start();
        }
        replicas.awaitClaim(slave);
        traffic.start();
        Tally tally = side.finish(traffic, slave);
        traffic.killWith(slave);
        return tally;
    }

    private static void grow(Side side, Producer producer, Broker master, Map<Integer, Long> oldEnds)
            throws InterruptedException {
        producer.start();
        try {
            master.process()
                    .await(
                            "the queues of " + master + " grow past " + oldEnds,
                            () -> QueueOffsets.lead(ends(side, master), oldEnds, 1));
        } catch (ConditionTimeoutException e) {
            throw new IllegalStateException(e.getMessage() + " The last failed send: " + producer.lastFailure(), e);
        } finally {
            producer.stop();
        }
    }

    /** Kills the slave, and then master and consumer once they are {@link #LAG} ahead. Returns the master's ends. */
    private static Map<Integer, Long> runAheadAndDie(
            Side side, ReplicaSet replicas, Traffic traffic, Broker master, Broker slave) throws Exception {
        long lag = QueueOffsets.sentIn(LAG);
        traffic.consumer().awaitMore((int) lag * Traffic.QUEUES);
        replicas.awaitReplicated(master);
        // A paused slave would not lag: it would find the rest of the log in its socket's buffer.
        slave.kill();
        Map<Integer, Long> slaveEndsMax = ends(side, master);
        master.process()
                .await(
                        "the committed offsets are " + lag + " messages beyond " + slaveEndsMax,
                        () -> QueueOffsets.lead(committed(side, master), slaveEndsMax, lag));
        traffic.producer().stop();
        Map<Integer, Long> ends = ends(side, master);
        traffic.killWith(master);
        return ends;
    }

    /** Returns the offsets that could make the next master skip: on the plug-in's side, those in Tidemark. */
    private static Map<Integer, Long> committed(Side side, Broker master) throws IOException, TidemarkException {
        return side.hasPlugin()
                ? side.stage().tidemark().offsets(master, side.topic(), side.group())
                : master.admin().offsets(side.topic(), side.group());
    }

    private static Map<Integer, Long> ends(Side side, Broker broker) throws IOException {
        return broker.admin().ends(side.topic(), Traffic.QUEUES);
    }
}
