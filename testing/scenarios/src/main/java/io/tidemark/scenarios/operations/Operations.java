package io.tidemark.scenarios.operations;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.rocketmq.Platform;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.traffic.Journal;
import io.tidemark.scenarios.traffic.Traffic;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The life of the plug-in in one broker: without settings, first start, daily operations, removal and return. */
public record Operations(Platform platform) implements Scenario {

    private static final int MESSAGES = 200;

    @Override
    public String name() {
        return "operations-" + platform.release().version();
    }

    @Override
    public String description() {
        return "RocketMQ " + platform.label() + (usesRocksDb() ? " with RocksDB" : "")
                + ": import, resets, clones, deletes, undo of mqadmin, removal of the jar";
    }

    @Override
    public void run(Stage stage) throws Exception {
        JavaRuntime java = platform.java();
        stage.start(1);
        Side side = stage.side(BrokerKind.PLUGIN);
        Report report = stage.report();
        Tidemark tidemark = stage.tidemark();
        Broker broker = side.broker("broker", platform.release(), java);
        if (usesRocksDb()) {
            broker.set("configManagerVersion", "v2");
        }
        broker.set("timerWheelEnable", true);
        SiteListener.install(broker);

        broker.unset("tidemarkServers");
        broker.start();
        Traffic traffic = side.traffic(broker);
        Map<Integer, Long> existing = consumeOnlyNewMessages(traffic, broker);
        report.check("without a server setting, the jar does nothing and logs that once", () -> {
            List<String> lines = broker.log().stream()
                    .filter(line -> line.contains("RocketmqBroker - tidemark: "))
                    .toList();
            requireEqual("number of the log lines " + lines, lines.size(), 1);
            requireEqual("has tidemarkState", broker.admin().runtimeInfo().containsKey("tidemarkState"), false);
            requireEqual("groups in Tidemark", tidemark.client().listGroups(), List.of());
        });
        broker.stop();

        broker.set("tidemarkServers", tidemark.servers());
        broker.start();
        report.check(
                "the first start imports the existing offsets",
                () -> tidemark.awaitOffsets(broker, traffic.topic(), traffic.group(), existing));
        report.check("the site's transaction check listener is called", () -> SiteListener.awaitCall(broker, traffic));
        new ChangesAtBroker(side, broker, platform).check();
        MqadminChanges mqadmin = new MqadminChanges(side, broker, platform);
        mqadmin.checkStoppedGroups();
        new ChangesInTidemark(side, broker, traffic).check();
        mqadmin.checkRunningGroup(traffic);
        side.finish(traffic, broker);
        traffic.consumer().kill();
        broker.stop();

        broker.removePlugin();
        SiteListener.uninstall(broker);
        broker.start();
        report.check(
                "without the jar, the group continues from its offsets", () -> consumeOnlyNewMessages(traffic, broker));
        broker.stop();

        // The offset file was written without the plug-in.
        stage.allow("replaced-file");
        broker.installPlugin();
        broker.start();
        report.check("with the jar put back, the group is not rewound", () -> {
            Map<Integer, Long> ends = broker.admin().ends(traffic.topic(), Traffic.QUEUES);
            requireEqual("offsets in the broker", broker.admin().offsets(traffic.topic(), traffic.group()), ends);
            tidemark.awaitOffsets(broker, traffic.topic(), traffic.group(), ends);
            consumeOnlyNewMessages(traffic, broker);
        });
    }

    private boolean usesRocksDb() {
        return platform == Platform.V5_3;
    }

    /** Sends messages, requires that a new consumer process receives exactly those, and returns its final offsets. */
    private static Map<Integer, Long> consumeOnlyNewMessages(Traffic traffic, Broker broker) throws Exception {
        Instant start = Instant.now();
        List<Long> sent = traffic.producer().send(MESSAGES);
        traffic.consumer().start();
        Map<Integer, Long> offsets = traffic.awaitCaughtUp(broker);
        traffic.consumer().kill();
        List<Long> received = traffic.consumer().journal().since(start).stream()
                .map(Journal.Delivery::id)
                .sorted()
                .toList();
        requireEqual("number of messages received", received.size(), sent.size());
        requireEqual("messages received", received, sent);
        return offsets;
    }
}
