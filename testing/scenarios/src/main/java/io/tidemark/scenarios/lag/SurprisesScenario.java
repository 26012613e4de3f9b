package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Remoting;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.awaitility.Awaitility;

/** Situations in which the offsets alone would give a wrong status or plan. Only the first of two brokers has the plug-in. */
final class SurprisesScenario implements Scenario {
    private static final int DELETE_EXPIRED_COMMITLOG = 329;

    @Override
    public String name() {
        return "lag-surprises";
    }

    @Override
    public String description() {
        return "a compacted topic, a dead consumer's lock, a changed filter, and a topic on a broker without the jar";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Broker broker = PilotScenario.broker(stage, "broker-a", Distribution.V5_3);
        broker.installPlugin();
        Map.of(
                        "tidemarkServers",
                        stage.tidemark().servers(),
                        "mappedFileSizeCommitLog",
                        1 << 20,
                        "fileReservedTime",
                        0,
                        "deleteWhen",
                        "99",
                        "cleanResourceInterval",
                        1_000)
                .forEach(broker::set);
        Broker stock = PilotScenario.broker(stage, "broker-b", Distribution.V5_3);
        stock.launch();
        broker.start();
        stock.awaitStarted();
        GroupStage groups = new GroupStage(stage, broker);
        fillCompacted(broker);

        stage.report().check("the lock of a dead consumer is named, and no skip is offered", () -> checkLock(groups));
        stage.report().check("a change of the filter stays in the group's history", () -> checkFilters(groups));
        stage.report().check("the plan is rejected, and the status names the broker without the jar", () -> {
            groups.create("halved", 1, 30, 0);
            stock.admin().createTopic("halved", 1);
            groups.awaitOffset("halved", 0);
            stage.nameServer().awaitMaster("halved", stock);
            groups.tools().shell("tidemark offsets reset -g halved -t halved --to-latest", 1);
            groups.tools().shell("tidemark offsets reset -g halved -t halved --to-latest --broker broker-a", 0);
            groups.requireDescription("halved", "broker-b has no plug-in");
        });
        stage.report().check("the messages of a compacted topic outlast the log", () -> checkCompacted(groups));
    }

    /** Sends 50 keys, of which the group has read 5, and then enough to another topic to end the log's first file. */
    private static void fillCompacted(Broker broker) throws IOException {
        broker.admin().createTopic("compacted", 1, "+cleanup.policy=COMPACTION");
        broker.admin().createGroup("compacted");
        sendKeys(broker, 0, 50);
        broker.admin().commit("compacted", "compacted", 0, 5);
        broker.admin().createTopic("filler", 1);
        for (int i = 0; i < 4; i++) {
            broker.admin().send("filler", 0, Map.of(), new byte[300_000]);
        }
    }

    private static void sendKeys(Broker broker, int from, int to) throws IOException {
        for (int key = from; key < to; key++) {
            broker.admin().send("compacted", 0, Map.of("KEYS", "key" + key), new byte[1]);
        }
    }

    private static void checkCompacted(GroupStage groups) throws Exception {
        Broker broker = groups.broker();
        Remoting remoting = groups.stage().remoting();
        remoting.call(broker.address(), DELETE_EXPIRED_COMMITLOG, Map.of());
        Tidemark.awaitValue(
                "the broker's start of the queue",
                () -> remoting.call(
                                broker.address(),
                                RequestCode.GET_MIN_OFFSET,
                                Map.of("topic", "compacted", "queueId", 0))
                        .getExtFields()
                        .get("offset"),
                "50");
        sendKeys(broker, 50, 57);
        groups.statuses()
                .await(
                        "lag 52",
                        "compacted",
                        group -> Objects.equals(group.lag(), 52L) && Objects.equals(group.expired(), 0L));
        requireEqual(
                "the offset that a consumer gets",
                broker.admin()
                        .pull("compacted", "compacted", 0, 5, 1, false)
                        .get(0)
                        .getQueueOffset(),
                5L);
        awaitText(groups, "offsets reset -g compacted -t compacted --to-earliest -o csv", ",5,0,");
        awaitText(groups, "offsets reset -g compacted -t compacted --by-duration 1h -o csv", ",5,0,");
    }

    /** Leaves what a killed ordered consumer leaves: a lock without a connection, and messages that it has pulled. */
    private static void checkLock(GroupStage groups) throws Exception {
        groups.create("ordered", 1, 20, 5);
        Map<String, ?> queue =
                Map.of("topic", "ordered", "brokerName", groups.broker().name(), "queueId", 0);
        groups.stage()
                .remoting()
                .callWithJson(
                        groups.broker().address(),
                        RequestCode.LOCK_BATCH_MQ,
                        Map.of("consumerGroup", "ordered", "clientId", "killed", "mqSet", List.of(queue)));
        groups.broker().admin().pull("ordered", "ordered", 0, 5, 10, false);
        DefaultMQPushConsumer successor = groups.consumer("ordered", "*");
        successor.registerMessageListener((MessageListenerOrderly) (messages, context) -> ConsumeOrderlyStatus.SUCCESS);
        successor.start();
        groups.statuses().await("ordered", GroupStatus.STALLED);
        groups.requireDescription("ordered", "The lock of ordered queue 0", "killed");
    }

    private static void checkFilters(GroupStage groups) throws Exception {
        groups.create("release", 4, 0, 0);
        DefaultMQPushConsumer old = groups.consumer("release", "A");
        old.start();
        groups.consumer("release", "A||B").start();
        awaitText(groups, "offsets history -g release", "their filters differ");
        old.shutdown();
        awaitText(groups, "offsets history -g release", "no longer have different filters");
    }

    private static void awaitText(GroupStage groups, String command, String text) {
        Awaitility.await(command)
                .atMost(ClusterNode.PATIENCE)
                .until(() -> PilotScenario.run(groups, command, 0), printed -> printed.contains(text));
    }
}
