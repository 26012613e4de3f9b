package io.tidemark.scenarios.failures;

import static io.tidemark.scenarios.rocketmq.Distribution.V5_3;
import static io.tidemark.scenarios.rocketmq.Distribution.V5_5;
import static io.tidemark.scenarios.rocketmq.PluginWarning.TIMED_OUT_LOAD;
import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.scenarios.fault.Link;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.ElectedPair;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.testkit.cluster.Signals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A failover while messages flow. The two sides send different numbers of messages, so each is compared with its own log.
 *
 * @param repeatedMax the time whose messages the plug-in may repeat
 */
record BusyFailover(String name, String description, Distribution release, Duration repeatedMax, Script script)
        implements Scenario {

    /** The events on one side. The pair has not been started. */
    interface Script {
        Received run(Trial trial, ElectedPair pair, Flow flow) throws Exception;
    }

    private record Outcome(Tally tally, long repeatsAllowed) {}

    private static final Duration TENTH_OF_STOCK = Flow.STOCK_AGE.dividedBy(10);

    static List<Scenario> all() {
        return List.of(
                new BusyFailover(
                        "slave-joins",
                        "a healthy slave joins a busy master without a notice, and is promoted",
                        V5_5,
                        TENTH_OF_STOCK,
                        BusyFailover::slaveJoins),
                new BusyFailover(
                        "deposed-master",
                        "a live master loses its controller and is deposed",
                        V5_5,
                        TENTH_OF_STOCK,
                        BusyFailover::deposed),
                new BusyFailover(
                        "tidemark-fails-too",
                        "all of Tidemark fails together with the master",
                        V5_3,
                        TENTH_OF_STOCK,
                        BusyFailover::tidemarkFailsToo),
                new BusyFailover(
                        "distant-slave",
                        "a slave 250 ms away has one pause of 3 s, and is promoted later",
                        V5_3,
                        Duration.ofSeconds(1),
                        BusyFailover::distantSlave));
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication.Controller controller = Replication.Controller.withDefaultIntervals(release);
        stage.start(1, release, controller.nameServerSettings());
        Sides<Outcome> outcomes = stage.sideBySide(side -> {
            Trial trial = new Trial(side);
            ElectedPair pair = new ElectedPair(trial, controller);
            Flow flow = new Flow(trial.group(), pair);
            return new Outcome(script.run(trial, pair, flow).tally(), flow.messagesIn(repeatedMax));
        });
        Sides<Tally> tallies = outcomes.map(Outcome::tally);
        stage.report().compare(name, tallies);
        long allowed = outcomes.plugin().repeatsAllowed();
        int plugin = tallies.plugin().duplicates();
        stage.report()
                .require(
                        "repeated: stock %d, plug-in %d, expected at most the %d messages of %d ms"
                                .formatted(tallies.stock().duplicates(), plugin, allowed, repeatedMax.toMillis()),
                        plugin <= allowed);
    }

    private static Received slaveJoins(Trial trial, ElectedPair pair, Flow flow) throws Exception {
        pair.beginAlone(MESSAGES);
        pair.slave().launch();
        flow.until(pair::isSlaveElectable);
        pair.slave().awaitStarted();
        trial.side().createTopicAndGroup(pair.slave());
        flow.during(Flow.STOCK_AGE);
        return trial.finish(pair.failOver());
    }

    /** Runs 5.5.0, because an older slave can happen to copy its master's offsets just before the election. */
    private static Received deposed(Trial trial, ElectedPair pair, Flow flow) throws Exception {
        // The old master accepts and serves messages that the new one never gets.
        trial.allow("short-log");
        // A broker polls for its role at the address that the controller reports, which bypasses the link.
        pair.first().set("syncBrokerMetadataPeriod", Duration.ofHours(1).toMillis());
        pair.begin(MESSAGES);
        pair.heartbeats().cut();
        flow.until(pair::isSlavePromoted);
        return trial.finish(pair.awaitPromotion());
    }

    private static Received tidemarkFailsToo(Trial trial, ElectedPair pair, Flow flow) throws Exception {
        // Tidemark can have a last write that it had not passed on to the slave.
        trial.allow(TIMED_OUT_LOAD, "late-load");
        pair.begin(MESSAGES);
        flow.untilMiddleOfCycle();
        trial.withPlugin(trial.tidemark().cluster()::killAll);
        Broker promoted = pair.failOver();
        trial.group().drain(promoted);
        trial.withPlugin(trial.tidemark().cluster()::start);
        return trial.finish(promoted);
    }

    private static Received distantSlave(Trial trial, ElectedPair pair, Flow flow) throws Exception {
        List<Link> links = new ArrayList<>(trial.side().linkToTidemark(pair.second()));
        links.add(pair.replication());
        links.forEach(link -> link.delay(Duration.ofMillis(125)));
        pair.begin(MESSAGES);
        Signals.send("STOP", pair.slave().process().process());
        flow.during(Duration.ofSeconds(3));
        Signals.send("CONT", pair.slave().process().process());
        flow.untilMiddleOfCycle();
        // The bytes in flight are lost with the master.
        pair.replication().cut();
        return trial.finish(pair.failOver());
    }
}
