package io.tidemark.scenarios.progress;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.fault.PowerSupply;
import io.tidemark.scenarios.replicated.Intervals;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.ElectedPair;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.FreePorts;
import io.tidemark.testkit.cluster.Signals;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.common.MixAll;

/**
 * Both brokers of a controller lose power after the master has saved an offset that passes a failed message. The cut keeps the offset
 * file on both sides, so stock shows the loss that a forced file causes without the log.
 */
record SitePowerCut() implements Scenario {
    @Override
    public String name() {
        return "own-site-power-cut";
    }

    @Override
    public String description() {
        return "a site with a controller loses power between a save of the offsets and RocketMQ's flush of a retry";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication.Controller controller = new Replication.Controller(
                new FreePorts().next(Installation.HOST), true, Distribution.V5_5_1, Intervals.DEFAULT);
        stage.start(1, controller.release(), controller.nameServerSettings());
        stage.allow("short-log");
        stage.report().compare(name(), stage.sideBySide(side -> run(new Trial(side), controller)));
    }

    private static Tally run(Trial trial, Replication.Controller controller) throws Exception {
        ElectedPair pair = new ElectedPair(trial, controller);
        Broker master = pair.first();
        PowerSupply power = new PowerSupply(master);
        // RocketMQ flushes less than 16 kB only every 10 s. This keeps that moment from coming.
        master.set("flushCommitLogThoroughInterval", Duration.ofMinutes(10).toMillis());
        pair.beginAlone(0);
        String topic = "failing-" + trial.side().name();
        String group = trial.side().group();
        master.admin().createTopic(topic, 1);
        master.admin().send(topic, 0, Map.of(), "0".getBytes(US_ASCII));
        master.admin().send(master.name(), 0, Map.of(), new byte[32 << 10]);
        pair.startSlave();

        master.awaitOffsetFlush();
        master.admin().sendBack(master.admin().read(topic, 0).get(0), group, 3);
        master.admin().pull(topic, group, 0, 1, 1, true);
        master.process()
                .await(
                        master + " saves the offset",
                        () -> Files.readString(master.offsetFile()).contains(topic + "@" + group));
        Signals.send("STOP", pair.second().process().process());
        trial.report().note("%s: the log lost %d bytes".formatted(trial.side().name(), power.cut()));
        pair.second().kill();
        master.start();
        trial.side().stage().nameServer().awaitMaster(topic, master);

        String retries = MixAll.getRetryTopic(group);
        Trial.holdsWithin(
                Duration.ofSeconds(20),
                () -> !Traffic.copies(master, retries, 1).isEmpty());
        return Tally.of(List.of(0L), Traffic.copies(master, retries, 1));
    }
}
