package io.tidemark.scenarios.outages;

import static io.tidemark.scenarios.rocketmq.PluginWarning.TIMED_OUT_LOAD;
import static io.tidemark.scenarios.run.IdleGroup.allAt;
import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.IdleGroup;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.traffic.Producer;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Tidemark loses its leader, and then all nodes for a minute. Both brokers are killed and restarted in that minute. */
public final class TidemarkOutage implements Scenario {

    private static final Duration OUTAGE = Duration.ofMinutes(1);

    /** Two groups at offset 10, of which an operator resets one and deletes the other during the outage. */
    private record Changes(IdleGroup reset, IdleGroup deleted) {

        static Changes prepare(Side side, Broker broker, String suffix) throws IOException {
            Tidemark tidemark = side.stage().tidemark();
            Changes changes = new Changes(
                    new IdleGroup(broker, tidemark, side.topic(), "reset-" + suffix).createAt(10),
                    new IdleGroup(broker, tidemark, side.topic(), "deleted-" + suffix).createAt(10));
            changes.reset.awaitInTidemark(allAt(10));
            changes.deleted.awaitInTidemark(allAt(10));
            return changes;
        }

        void make() throws IOException {
            reset.broker().admin().resetByTime(reset.topic(), reset.name(), 1);
            deleted.broker().admin().deleteGroup(deleted.name());
        }

        void awaitEverywhere() {
            reset.awaitInTidemark(allAt(0));
            deleted.awaitInTidemark(Map.of());
            reset.awaitInBroker(allAt(0));
            deleted.awaitInBroker(Map.of());
        }
    }

    @Override
    public String name() {
        return "tidemark-outage";
    }

    @Override
    public String description() {
        return "Tidemark's leader is killed, then all nodes for a minute; the broker restarts meanwhile; strict mode";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.allow(TIMED_OUT_LOAD);
        stage.start(3);
        stage.report().compare("restart while Tidemark is down", stage.sideBySide(side -> {
            Broker broker = side.broker("broker", Distribution.V5_5, JavaRuntime.current());
            broker.start();
            Traffic traffic = side.traffic(broker);
            traffic.start();
            return side.hasPlugin() ? runWithPlugin(side, broker, traffic) : runStock(side, broker, traffic);
        }));
    }

    private static Tally runStock(Side side, Broker broker, Traffic traffic) throws Exception {
        restart(side, broker, traffic);
        side.meet();
        return side.finish(traffic, broker);
    }

    private static Tally runWithPlugin(Side side, Broker broker, Traffic traffic) throws Exception {
        Report report = side.stage().report();
        Tidemark tidemark = side.stage().tidemark();
        Changes beforeRestart = Changes.prepare(side, broker, "before-restart");
        Changes afterRestart = Changes.prepare(side, broker, "after-restart");

        flowsDuring("the loss of Tidemark's leader", side, traffic, () -> {
            tidemark.cluster().killLeader();
            traffic.consumer().awaitMore(Producer.MESSAGES_PER_SECOND);
            Map<Integer, Long> ends = broker.admin().ends(traffic.topic(), Traffic.QUEUES);
            tidemark.awaitOffsetsAtLeast(broker, traffic.topic(), traffic.group(), ends);
        });

        Instant outageEnd = Instant.now().plus(OUTAGE);
        flowsDuring("the loss of all nodes", side, traffic, () -> {
            tidemark.cluster().killAll();
            broker.awaitPluginState("DETACHED");
            beforeRestart.make();
            // As in a stock broker, a change survives a kill once it is in the offset file.
            broker.awaitOffsetFlush();
        });

        restart(side, broker, traffic);
        broker.awaitPluginState("DETACHED");
        Broker strict = side.broker("strict", Distribution.V5_5, JavaRuntime.current());
        strict.set("brokerName", "broker-strict");
        strict.set("tidemarkStrict", true);
        report.check("in strict mode, a broker does not start without Tidemark", () -> requireNoStart(strict));
        flowsDuring("the rest of the outage, after the broker's restart", side, traffic, () -> {
            afterRestart.make();
            do {
                traffic.awaitFlow();
            } while (Instant.now().isBefore(outageEnd));
        });
        flowsDuring("Tidemark's return", side, traffic, () -> {
            tidemark.cluster().start();
            broker.awaitPluginState("ATTACHED");
        });

        side.meet();
        Tally tally = side.finish(traffic, broker);
        report.check("a reset and a delete from before the restart survive", beforeRestart::awaitEverywhere);
        report.check("a reset and a delete from after the restart survive", afterRestart::awaitEverywhere);
        report.check("in strict mode, the same broker starts with Tidemark", strict::start);
        return tally;
    }

    private static void restart(Side side, Broker broker, Traffic traffic) throws IOException, InterruptedException {
        side.awaitKillPhase(broker, side.stage().options().kills() / 2);
        side.kill(traffic, broker);
        broker.launch();
        broker.awaitStarted();
        traffic.consumer().start();
        // Only a successful send shows that the producer has found the broker again.
        broker.process()
                .await(
                        "the producer reaches " + broker,
                        () -> !traffic.producer().send(1).isEmpty());
        traffic.awaitFlow();
    }

    private static void requireNoStart(Broker strict) throws IOException, InterruptedException {
        strict.launch();
        requireEqual("the exit code is 0", strict.process().awaitExit() == 0, false);
        List<String> log = strict.log();
        requireEqual("it started", log.stream().anyMatch(line -> line.contains("boot success")), false);
        requireEqual(
                "its output names the setting", log.stream().anyMatch(line -> line.contains("tidemarkStrict")), true);
    }

    /** Runs steps, during which no send may fail and the consumer must keep receiving. */
    private static void flowsDuring(String what, Side side, Traffic traffic, Report.Check steps) throws Exception {
        Instant start = Instant.now();
        int failuresBefore = traffic.producer().failures();
        steps.run();
        traffic.awaitFlow();
        Duration gap = traffic.consumer().journal().longestGapSince(start);
        int failures = traffic.producer().failures() - failuresBefore;
        Report report = side.stage().report();
        report.require(
                "messages flow during " + what
                        + (failures == 0
                                ? ""
                                : ": " + failures + " sends failed, last: "
                                        + traffic.producer().lastFailure()),
                failures == 0);
        report.delay("longest time without a delivery", gap, Duration.ofSeconds(1));
    }
}
