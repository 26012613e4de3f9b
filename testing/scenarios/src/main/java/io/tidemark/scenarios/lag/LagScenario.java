package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.traffic.Consumer;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.Browser;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.MessageSelector;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.remoting.protocol.admin.ConsumeStats;

/**
 * One broker with a stuck, a stopped, a healthy, an idle, four filtering and some {@link TroubledGroups}.
 *
 * @param javaMajor the version of the broker's Java
 */
public record LagScenario(String name, Distribution release, int javaMajor) implements Scenario {
    private static final Duration STALLED_WITHIN = Duration.ofMinutes(1);

    private static final String STOPPED = "archive";
    private static final String HEALTHY = "shipping";

    // These groups are connected and never take a message.
    private static final String IDLE = "audit";
    private static final String FILTER_MATCHES = "refunds";
    private static final String FILTER_MISSES = "fraud";
    private static final String SQL_MATCHES = "returns";
    private static final String SQL_MISSES = "disputes";

    private static final String TAGGED_TOPIC = "payments";
    private static final List<String> TAGS = List.of("paid", "paid", "refunded", "paid");

    /** Returns the lag scenarios for the newest and for the oldest release. */
    public static List<Scenario> all() {
        return List.of(
                new LagScenario("lag", Distribution.V5_5, Runtime.version().feature()),
                new LagScenario("lag-" + Distribution.V4_9.version(), Distribution.V4_9, 8),
                new CausesScenario(
                        "lag-causes", Distribution.V5_5, Runtime.version().feature()),
                new CausesScenario("lag-causes-" + Distribution.V4_9.version(), Distribution.V4_9, 8),
                new ReadingScenario(
                        "lag-reading", Distribution.V5_5, Runtime.version().feature()),
                new ReadingScenario("lag-reading-" + Distribution.V4_9.version(), Distribution.V4_9, 8),
                new SlowScenario("lag-slow", Distribution.V5_5_1),
                new SlowScenario("lag-slow-" + Distribution.V4_9.version(), Distribution.V4_9),
                new ObservedStall(),
                new FrozenOffsets(),
                new SurprisesScenario(),
                new FailingScenario(),
                new JavaResets(),
                new LostTopic(Distribution.V5_5_1),
                new LostTopic(Distribution.V4_9),
                new ScanScenario("scan-5.5.1", Distribution.V5_5_1),
                new ScanScenario("scan-4.9.7", Distribution.V4_9),
                new PilotScenario());
    }

    @Override
    public String description() {
        return "RocketMQ " + release.version() + ": a stuck queue in command line, metrics and page; resets to a time";
    }

    @Override
    public void run(Stage stage) throws Exception {
        JavaRuntime java =
                javaMajor == Runtime.version().feature() ? JavaRuntime.current() : JavaRuntime.find(javaMajor);
        stage.start(3);
        Side side = stage.side(BrokerKind.PLUGIN);
        Report report = stage.report();
        Broker broker = side.broker("broker", release, java);
        broker.set("timerWheelEnable", true);
        broker.set("enablePropertyFilter", true);
        broker.start();
        QueueResets resets = new QueueResets(stage, broker);
        startQuietGroups(stage, broker);
        TroubledGroups troubled = new TroubledGroups(stage, broker);
        Traffic traffic = startTraffic(side, broker);
        String stuck = traffic.group();

        StatusWatch statuses = new StatusWatch(stage);
        statuses.await("lag is known", stuck, group -> group.lag() != null && group.status() == GroupStatus.OK);
        traffic.producer().sendWithheld(1);
        Instant since = Instant.now();
        statuses.await(stuck, GroupStatus.STALLED);
        report.delay("every node gives the stuck group as STALLED", since(since), STALLED_WITHIN);
        checkMetrics(stage, stuck, since);
        checkCommandLine(stage, traffic);
        checkConsumeStats(stage);
        checkPage(stage, stuck);

        report.check("a group without consumers is STOPPED", () -> statuses.await(STOPPED, GroupStatus.STOPPED));
        report.check(
                "a group that leaves a message of its tag is STALLED",
                () -> statuses.await(FILTER_MATCHES, GroupStatus.STALLED));
        report.check(
                "a group that leaves a message of its SQL92 filter is STALLED",
                () -> statuses.await(SQL_MATCHES, GroupStatus.STALLED));
        troubled.check(statuses);
        report.check("a group without lag is IDLE", () -> statuses.await(IDLE, GroupStatus.IDLE));
        traffic.consumer().kill();
        resets.check(statuses);
        report.check("the stuck group is STOPPED after a kill", () -> statuses.await(stuck, GroupStatus.STOPPED));
        for (String group : List.of(HEALTHY, IDLE, FILTER_MISSES, SQL_MISSES)) {
            Set<GroupStatus> seen = statuses.seen(group);
            report.require(
                    group + " was only OK or IDLE: " + seen,
                    !seen.isEmpty() && Set.of(GroupStatus.OK, GroupStatus.IDLE).containsAll(seen));
        }
        report.require(STOPPED + " was never STALLED", !statuses.seen(STOPPED).contains(GroupStatus.STALLED));

        traffic.producer().stop();
        broker.kill();
        report.check(
                "without its broker, a group's lag is unknown",
                () -> statuses.await(
                        "lag is unknown", IDLE, group -> group.lag() == null && group.unknownMillis() != null));
        checkLastKnown(stage);
    }

    private static void checkLastKnown(Stage stage) throws InterruptedException {
        OperatorTools tools = new OperatorTools(stage);
        stage.report().check("a stalled group is then unknown, and keeps its metrics", () -> {
            String list = tools.tidemark("groups", "list", "--status", "unknown");
            requireEqual("the last status in " + list, list.contains("unknown (was STALLED)"), true);
            String label = "{group=\"" + FILTER_MATCHES + '"';
            List<String> kept = List.of(
                    "tidemark_group_status" + label + ",status=\"STALLED\"} 1",
                    "tidemark_group_lag_messages" + label + "} " + TAGS.size());
            for (ClusterNode node : stage.tidemark().cluster().nodes()) {
                Tidemark.awaitValue(
                        node + " has the group as unknown",
                        () -> tools.metrics(node).stream()
                                .anyMatch(line -> line.startsWith("tidemark_group_unknown_seconds" + label)),
                        true);
                requireEqual(node + " has " + kept, tools.metrics(node).containsAll(kept), true);
            }
        });
    }

    /** Starts the producer, a consumer that can get stuck, and one that cannot. The latter uses POP if it exists. */
    private Traffic startTraffic(Side side, Broker broker) throws IOException, MQClientException {
        Stage stage = side.stage();
        Traffic traffic = side.traffic(broker);
        for (String group : List.of(STOPPED, HEALTHY)) {
            broker.admin().createGroup(group);
            for (int queueId = 0; queueId < Traffic.QUEUES; queueId++) {
                broker.admin().commit(traffic.topic(), group, queueId, 0);
            }
        }
        Protocol protocol = release == Distribution.V4_9 ? Protocol.PULL : Protocol.POP;
        if (protocol == Protocol.POP) {
            broker.admin().usePop(traffic.topic(), HEALTHY);
        }
        stage.own(new Consumer(
                        side.directory().resolve(HEALTHY),
                        protocol,
                        stage.nameServer().address(),
                        traffic.topic(),
                        HEALTHY))
                .start();
        traffic.consumer().startWithholding();
        traffic.producer().start();
        traffic.awaitFlow();
        return traffic;
    }

    private static void startQuietGroups(Stage stage, Broker broker) throws IOException, MQClientException {
        broker.admin().createTopic(TAGGED_TOPIC, 1);
        stage.nameServer().awaitMaster(TAGGED_TOPIC, broker);
        for (String tag : TAGS) {
            broker.admin().send(TAGGED_TOPIC, 0, Map.of("TAGS", tag), new byte[1]);
        }
        connect(stage, broker, IDLE, MessageSelector.byTag("*"), TAGS.size());
        connect(stage, broker, FILTER_MATCHES, MessageSelector.byTag("refunded"), 0);
        connect(stage, broker, FILTER_MISSES, MessageSelector.byTag("disputed"), 0);
        connect(stage, broker, SQL_MATCHES, MessageSelector.bySql("TAGS = 'refunded'"), 0);
        connect(stage, broker, SQL_MISSES, MessageSelector.bySql("TAGS = 'disputed'"), 0);
    }

    private static void connect(Stage stage, Broker broker, String group, MessageSelector filter, long offset)
            throws IOException, MQClientException {
        broker.admin().createGroup(group);
        DefaultLitePullConsumer consumer = new DefaultLitePullConsumer(group);
        consumer.setNamesrvAddr(stage.nameServer().address());
        consumer.setClientIP(Installation.HOST);
        consumer.setMqClientApiTimeout(20_000);
        consumer.setHeartbeatBrokerInterval(1_000);
        // It never pulls. One that had pulled would count as a stream job before its first checkpoint.
        consumer.setPullThresholdForAll(-1);
        consumer.subscribe(TAGGED_TOPIC, filter);
        broker.admin().commit(TAGGED_TOPIC, group, 0, offset);
        consumer.start();
        stage.<AutoCloseable>own(consumer::shutdown);
    }

    private static void checkMetrics(Stage stage, String stuck, Instant since) throws InterruptedException {
        OperatorTools tools = new OperatorTools(stage);
        String stalled = "tidemark_group_status{group=\"" + stuck + "\",status=\"STALLED\"} 1";
        stage.report().check("every node's metrics have " + stalled, () -> {
            for (ClusterNode node : stage.tidemark().cluster().nodes()) {
                Tidemark.awaitValue(
                        node + " has " + stalled, () -> tools.metrics(node).contains(stalled), true);
            }
        });
        stage.report().delay("the metrics show it", since(since), STALLED_WITHIN);
    }

    private static void checkCommandLine(Stage stage, Traffic traffic) throws InterruptedException {
        OperatorTools tools = new OperatorTools(stage);
        stage.report().check("groups list shows the group as STALLED, with its lag", () -> {
            JsonNode worst =
                    tools.tidemarkJson("groups", "list", "--sort", "worst").path(0);
            requireEqual("worst group", worst.path("group").asText(), traffic.group());
            requireEqual("status", worst.path("status").asText(), "STALLED");
            requireEqual("has lag in " + worst, worst.path("lag").asLong() > 0, true);
            requireEqual("is 30 s behind in " + worst, worst.path("lagMillis").asLong() >= 30_000, true);
        });
        stage.report().check("groups describe shows one queue as STALLED, with its consumer, and three as OK", () -> {
            JsonNode positions = tools.tidemarkJson("groups", "describe", traffic.group(), "--topic", traffic.topic());
            requireEqual(
                    "statuses",
                    positions.findValuesAsText("status").stream().sorted().toList(),
                    List.of("OK", "OK", "OK", "STALLED"));
            JsonNode stalled = tools.tidemarkJson("groups", "describe", traffic.group(), "--status", "stalled")
                    .path(0);
            requireEqual("consumers in " + stalled, stalled.path("consumers").asInt(), 1);
            requireEqual(
                    "has a client in " + stalled,
                    stalled.path("client").asText().contains("@"),
                    true);
            requireEqual(
                    "has an address in " + stalled,
                    stalled.path("clientAddress").asText().startsWith(Installation.HOST + ':'),
                    true);
        });
    }

    private static void checkConsumeStats(Stage stage) throws InterruptedException {
        stage.report().check("the request of mqadmin consumerProgress returns the queue's end", () -> {
            String node = stage.tidemark().cluster().nodes().get(0).address().toString();
            byte[] body = stage.remoting()
                    .call(node, RequestCode.GET_CONSUME_STATS, Map.of("consumerGroup", FILTER_MATCHES))
                    .getBody();
            requireEqual(
                    "difference", ConsumeStats.decode(body, ConsumeStats.class).computeTotalDiff(), (long) TAGS.size());
        });
    }

    /** Saves its screenshots beside the scenario's directory, which is deleted if the scenario passes. */
    private void checkPage(Stage stage, String stuck) throws IOException, InterruptedException {
        if (!Browser.isInstalled()) {
            stage.report().note("skipped the web page: " + Browser.NOT_INSTALLED);
            return;
        }
        String page = "http://" + stage.tidemark().cluster().nodes().get(0).httpAddress() + "/";
        try (Browser browser = Browser.open()) {
            Path groups = stage.directory().resolveSibling(name + "-groups.png");
            stage.report().check("the page lists the group as STALLED: " + groups, () -> {
                browser.show(URI.create(page + "#view=groups"));
                awaitStalled(browser, "[data-group='" + stuck + "']");
                browser.saveScreenshot(groups);
            });
            Path group = stage.directory().resolveSibling(name + "-group.png");
            stage.report().check("the group's view shows it as STALLED: " + group, () -> {
                browser.show(URI.create(page + "#group=" + stuck));
                awaitStalled(browser, "#group-status");
                browser.saveScreenshot(group);
            });
        }
    }

    private static void awaitStalled(Browser browser, String selector) {
        Tidemark.awaitValue(
                "the status of " + selector,
                () -> browser.evaluate("return document.querySelector(arguments[0])?.dataset.status", selector)
                        .asText(),
                GroupStatus.STALLED.name());
    }

    private static Duration since(Instant start) {
        return Duration.between(start, Instant.now());
    }
}
