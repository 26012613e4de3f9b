package io.tidemark.scenarios.safety;

import static io.tidemark.scenarios.rocketmq.PluginWarning.TIMED_OUT_LOAD;
import static io.tidemark.scenarios.safety.Repeats.AS_STOCK;
import static io.tidemark.scenarios.safety.Repeats.AT_MOST_STOCK;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Faults after which Tidemark's offsets of the delay levels are wrong for the broker, or out of its reach. */
public final class DelayLevels {

    private static final String LEVELS = "messageDelayLevel";

    /** Messages of level 2 stay undelivered. */
    private static final String HOLDING = "1s 1h";

    /** A broker delivers a message at once if it is due later than its level allows, as after {@link #HOLDING}. */
    private static final String RELEASING = "1s 1s";

    /** The number of messages per queue that a script sends at a time. */
    private static final int BATCH = 20;

    private DelayLevels() {}

    /** Returns the scenarios in the order in which they run. */
    public static List<Scenario> all() {
        return List.of(
                new SafetyScenario(
                        "delay-lagging",
                        "a slave that has delayed messages, but not their delivered copies, becomes master",
                        AT_MOST_STOCK,
                        DelayLevels::lagging),
                new SafetyScenario(
                        "delay-wrong-store",
                        "the broker starts once on an empty directory, and delivers delayed messages there",
                        AT_MOST_STOCK,
                        DelayLevels::wrongStore),
                new SafetyScenario(
                        "delay-old-file",
                        "an older delayOffset.json is put back after a clean stop",
                        AS_STOCK,
                        DelayLevels::oldFile),
                new SafetyScenario(
                        "delay-outage",
                        "a broker with undelivered messages starts while Tidemark is paused",
                        AT_MOST_STOCK,
                        DelayLevels::outage));
    }

    private static Received lagging(Trial trial) throws Exception {
        trial.allow("short-log");
        Pair pair = Pair.install(trial.side());
        Broker master = pair.master();
        master.set(LEVELS, "1s 10s");
        pair.slave().set(LEVELS, RELEASING);
        pair.begin(trial, Trial.MESSAGES);
        trial.deliver(master, 1, BATCH);
        trial.advance(master, Trial.MESSAGES + BATCH);
        trial.group().sendDelayed(master, 2, BATCH);
        pair.awaitReplicated();
        pair.slave().kill();
        trial.report()
                .fault(
                        trial.side().name() + ": the slave stops before level 2 is delivered",
                        master.admin().delayOffset(2) == 0);
        // The group reads nothing of the lost tail, so only the next master can deliver level 2 to it.
        trial.deliver(master, 1, BATCH);
        Trial.awaitDelivered(master, 2);
        trial.letPublish(master);
        Broker promoted = pair.failOver();
        // These messages get the offsets of the lost ones.
        trial.group().sendDelayed(promoted, 1, 2 * BATCH);
        return finish(trial, promoted);
    }

    private static Received wrongStore(Trial trial) throws Exception {
        trial.allow("other-log", "short-log");
        Broker broker = begin(trial);
        trial.group().sendDelayed(broker, 2, BATCH);
        broker.stop();
        Path real = Directories.moveAside(broker.store());
        broker.set(LEVELS, RELEASING);
        broker.start();
        trial.side().createTopicAndGroup(broker);
        // On the real store, this offset of level 1 would repeat messages, and that of level 2 would skip them.
        trial.deliver(broker, 1, BATCH / 2);
        trial.deliver(broker, 2, BATCH);
        trial.letPublish(broker);
        broker.stop();
        Directories.replace(broker.store(), real);
        broker.start();
        return finish(trial, broker);
    }

    private static Received oldFile(Trial trial) throws Exception {
        trial.allow("replaced-file");
        Broker broker = begin(trial);
        broker.awaitWrite(broker.delayOffsetFile());
        String older = Files.readString(broker.delayOffsetFile());
        trial.deliver(broker, 1, BATCH);
        trial.advance(broker, 2 * BATCH);
        trial.letPublish(broker);
        broker.stop();
        Files.writeString(broker.delayOffsetFile(), older);
        broker.start();
        return finish(trial, broker);
    }

    private static Received outage(Trial trial) throws Exception {
        trial.allow(TIMED_OUT_LOAD);
        Broker broker = begin(trial);
        trial.group().sendDelayed(broker, 2, BATCH);
        broker.stop();
        trial.withPlugin(trial.tidemark().cluster()::pauseAll);
        broker.set(LEVELS, RELEASING);
        broker.launch();
        broker.awaitStarted();
        Instant started = Instant.now();
        broker.process().await(broker + " delivers", () -> broker.admin().delayOffset(2) > 0);
        Duration wait = Duration.between(started, Instant.now());
        trial.report().delay(trial.side().name() + ": first delivery after the start", wait, Duration.ofMillis(2_500));
        Trial.awaitDelivered(broker, 2);
        trial.withPlugin(trial.tidemark().cluster()::resumeAll);
        broker.awaitAttachedIfConfigured();
        return finish(trial, broker);
    }

    /** Starts a broker that holds level 2. The group consumes one batch of level 1. */
    private static Broker begin(Trial trial) throws IOException {
        Broker broker = trial.install("broker");
        broker.set(LEVELS, HOLDING);
        broker.start();
        trial.side().createTopicAndGroup(broker);
        trial.deliver(broker, 1, BATCH);
        trial.advance(broker, BATCH);
        return broker;
    }

    /** Consumes the rest. Every message in the broker's schedule topic must have reached the group. */
    private static Received finish(Trial trial, Broker broker) throws IOException, InterruptedException {
        for (int level = 1; level <= 2; level++) {
            Trial.awaitDelivered(broker, level);
            trial.group().expectScheduled(broker, level);
        }
        return trial.finish(broker);
    }
}
