package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageExt;
import org.awaitility.Awaitility;

/** Groups that fail their messages, and one whose consumers' filters drop some, as {@code tidemark status} shows them. */
final class FailingScenario implements Scenario {

    private static final int MESSAGES = 40;

    @Override
    public String name() {
        return "lag-failing";
    }

    @Override
    public String description() {
        return "push and POP groups that fail their messages; the redelivery of what different filters have dropped";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Broker broker = PilotScenario.broker(stage, "broker-a", Distribution.V5_3);
        broker.installPlugin();
        broker.set("tidemarkServers", stage.tidemark().servers());
        broker.set("timerWheelEnable", true); // POP needs it
        broker.start();
        GroupStage groups = new GroupStage(stage, broker);
        for (String name : List.of("failing", "popping", "flaky", "mixed")) {
            groups.create(name, 2, 0, 0);
        }
        broker.admin().usePop("popping", "popping");
        start(groups, "failing", "*", message -> false);
        start(groups, "popping", "*", message -> false);
        start(groups, "flaky", "*", message -> message.getReconsumeTimes() > 0 || message.getQueueOffset() > 1);
        List<String> received = new CopyOnWriteArrayList<>();
        start(groups, "mixed", "paid", message -> received.add(message.getTags() + " " + message.getKeys()));
        await(groups, "groups describe mixed", "1 consumer online");
        DefaultMQPushConsumer intruder = start(groups, "mixed", "shipped", message -> true);
        await(groups, "groups describe mixed", "mixed-filters");
        for (int i = 0; i < MESSAGES; i++) {
            for (String topic : List.of("failing", "popping", "flaky", "mixed")) {
                broker.admin()
                        .send(topic, i % 2, Map.of("TAGS", i % 4 < 2 ? "paid" : "other", "KEYS", "k" + i), new byte[1]);
            }
        }
        Awaitility.await("the dropped messages are passed")
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> broker.admin().offsets("mixed", "mixed"),
                        Map.of(0, MESSAGES / 2L, 1, MESSAGES / 2L)::equals);
        intruder.shutdown();

        stage.report().check("both kinds of groups are failing, and a few retries raise nothing", () -> {
            await(groups, "groups describe failing", "failing is FAILING");
            await(groups, "groups describe popping", "popping is FAILING");
            requireEqual(
                    "flaky fails",
                    groups.tools().screen("groups", "describe", "flaky").contains("FAILING"),
                    false);
        });
        stage.report()
                .check("the status ranks the dropped messages below the failing groups", () -> checkStatus(groups));
        stage.report().check("the group gets the messages of its filter", () -> {
            requireEqual("some messages were dropped", received.size() < MESSAGES / 2, true);
            received.clear();
            groups.tools().shell("tidemark redeliver --group mxied --execute", 5);
            String plan = groups.tools().screen("redeliver", "--group", "mixed", "--execute");
            stage.report().note(plan);
            requireEqual("the warning", plan.contains("leaves out " + MESSAGES / 2 + " messages"), true);
            Awaitility.await("the redelivery")
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> received.size() >= MESSAGES / 2);
            await(groups, "redeliver --execute", "No skipped message waits");
            requireEqual(
                    "the deliveries",
                    received.stream()
                            .filter(text -> text.startsWith("paid "))
                            .distinct()
                            .count(),
                    MESSAGES / 2L);
            requireEqual("their number", received.size(), MESSAGES / 2);
            // The consumer's commit, and two samples of each node.
            Thread.sleep(25_000);
            StatusWatch statuses = new StatusWatch(stage);
            statuses.await("no failures", "mixed", group -> group.retriedPercent() == null);
        });
    }

    private static void checkStatus(GroupStage groups) throws IOException, InterruptedException {
        await(groups, "status", "may have dropped any of " + MESSAGES + " messages");
        String screen = groups.tools()
                .shell("tidemark status --bug-report report.json 2>&1", 1)
                .out();
        groups.stage().report().note(screen);
        requireEqual("the order", screen.indexOf("is FAILING") < screen.indexOf("may have dropped"), true);
        requireEqual(
                "the bug report",
                Files.readString(groups.stage().directory().resolve("report.json"), UTF_8)
                        .contains("%RETRY%failing"),
                true);
        Awaitility.await("the metrics")
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(2))
                .until(
                        () -> groups
                                .tools()
                                .metrics(groups.stage()
                                        .tidemark()
                                        .cluster()
                                        .nodes()
                                        .get(0))
                                .stream()
                                .filter(line -> line.startsWith("tidemark_broker_skipped")
                                        || line.startsWith("tidemark_group_retried"))
                                .collect(Collectors.joining(" ")),
                        metrics -> metrics.contains("cause=\"filters\"} " + MESSAGES)
                                && metrics.contains("group=\"failing\""));
    }

    private static DefaultMQPushConsumer start(
            GroupStage groups, String name, String tags, Predicate<MessageExt> succeeds) throws MQClientException {
        DefaultMQPushConsumer consumer = groups.consumer(name, tags);
        consumer.setClientRebalance(!name.equals("popping"));
        consumer.registerMessageListener(
                (MessageListenerConcurrently) (messages, context) -> succeeds.test(messages.get(0))
                        ? ConsumeConcurrentlyStatus.CONSUME_SUCCESS
                        : ConsumeConcurrentlyStatus.RECONSUME_LATER);
        consumer.start();
        return consumer;
    }

    private static void await(GroupStage groups, String arguments, String text) {
        Awaitility.await("'" + text + "' from tidemark " + arguments)
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(3))
                .until(
                        () -> groups.tools()
                                .shell("tidemark " + arguments + " 2>&1 | cat || true", 0)
                                .out(),
                        printed -> printed.contains(text));
    }
}
