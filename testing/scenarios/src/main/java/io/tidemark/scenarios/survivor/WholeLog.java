package io.tidemark.scenarios.survivor;

import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.survivor.GroupConsumer.Kind;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A fixed master restarts with its whole log. Consumers then appear beyond its old end, each for a good reason. */
record WholeLog(Distribution release) implements Scenario {
    private static final int NEW = 50;
    private static final int CHOSEN = MESSAGES + NEW / 2;

    @Override
    public String name() {
        return "survivor-no-cause-" + release.version();
    }

    @Override
    public String description() {
        return "survivors of a whole log, a seek, a reset and a reader of the slave are not sent back";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        requireAsStock(stage, stage.sideBySide(side -> run(new Trial(side))));
    }

    static void requireAsStock(Stage stage, Sides<Map<String, Tally>> groups) {
        groups.stock()
                .forEach((group, stock) -> stage.report()
                        .require(
                                "%s: %s, on stock %s"
                                        .formatted(group, groups.plugin().get(group), stock),
                                stock.duplicates() == 0
                                        && stock.equals(groups.plugin().get(group))));
    }

    private Map<String, Tally> run(Trial trial) throws Exception {
        Side side = trial.side();
        Failover pair = Failover.restarted(trial, release);
        Broker master = pair.brokers().get(0);
        Broker slave = pair.brokers().get(1);
        slave.set("slaveReadEnable", true);
        pair.begin();
        side.stage().nameServer().awaitMaster(side.topic(), master);
        Groups groups = new Groups(side, release);
        groups.start("push", Kind.PUSH);
        groups.start("orderly", Kind.ORDERLY);
        groups.start("lite-pull", Kind.LITE_PULL);
        GroupConsumer seeking = groups.start("seeking", Kind.LITE_PULL);
        GroupConsumer reset = groups.start("reset", Kind.PUSH);
        for (GroupConsumer consumer : groups.all()) {
            groups.awaitEnd(consumer, master);
            groups.awaitOffset(consumer, master, MESSAGES);
        }
        reset.close();
        List<GroupConsumer> suspended = groups.all().subList(0, 4);
        suspended.forEach(GroupConsumer::suspend);
        slave.awaitLogOf(master);
        slave.kill();
        master.awaitOffsetFlush();
        master.kill();
        master.start();
        side.stage().nameServer().awaitMaster(side.topic(), master);
        trial.group().send(master, NEW);

        // The slave is still down, so it explains none of these offsets.
        groups.awaitOffset(seeking, master, MESSAGES);
        master.process().await(seeking.group() + " seeks", () -> {
            seeking.seek(CHOSEN);
            return true;
        });
        for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
            master.admin().commit(side.topic(), reset.group(), queueId, CHOSEN);
        }
        reset.start();
        suspended.forEach(GroupConsumer::resume);
        for (GroupConsumer consumer : groups.all()) {
            groups.awaitEnd(consumer, master);
        }
        Map<String, Tally> tallies = groups.tallies(groups.stored(master));
        groups.all().forEach(GroupConsumer::close);

        slave.launch();
        slave.awaitStarted();
        slave.awaitLogOf(master);
        slave.awaitDispatched();
        trial.check("a consumer that has read from the slave continues on the master", () -> moveToMaster(side, pair));
        trial.check("nothing is counted", () -> requireNoneSaved(master));
        return tallies;
    }

    static void requireNoneSaved(Broker master) throws IOException {
        Report.requireEqual(
                "tidemarkSkipsAvoided",
                master.admin().runtimeInfo().getOrDefault("tidemarkSkipsAvoided", "absent"),
                "0");
    }

    /** Sends the pulls of a consumer whose route lacked the master for a while. */
    private static void moveToMaster(Side side, Failover pair) throws IOException {
        int count = CHOSEN - MESSAGES;
        Report.requireEqual(
                "messages from the slave",
                pair.brokers()
                        .get(1)
                        .admin()
                        .pull(side.topic(), side.group(), 0, MESSAGES, count, false)
                        .size(),
                count);
        Report.requireEqual(
                "messages from the master",
                pair.brokers()
                        .get(0)
                        .admin()
                        .pull(side.topic(), side.group(), 0, CHOSEN, count, true)
                        .size(),
                count);
    }
}
