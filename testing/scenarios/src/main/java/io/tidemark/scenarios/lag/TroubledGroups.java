package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.exception.MQClientException;

/** Groups that offsets alone do not explain: one fails every message, one is stuck behind a lock, one's topic has grown. */
final class TroubledGroups {
    private static final String TOPIC = "parcels";
    private static final String GROWN_TOPIC = "letters";
    private static final String FAILING = "customs";
    private static final String ORDERED = "sorting";
    private static final String GROWN = "post";
    private static final long MESSAGES = 10;

    private final Stage stage;
    private final Broker broker;
    private final DefaultMQPushConsumer ordered;

    TroubledGroups(Stage stage, Broker broker) throws IOException, MQClientException {
        this.stage = stage;
        this.broker = broker;
        broker.admin().createTopic(TOPIC, 1);
        stage.nameServer().awaitMaster(TOPIC, broker);
        DefaultMQPushConsumer failing = consumer(FAILING);
        failing.setMaxReconsumeTimes(0);
        failing.registerMessageListener(
                (MessageListenerConcurrently) (messages, context) -> ConsumeConcurrentlyStatus.RECONSUME_LATER);
        failing.start();
        ordered = consumer(ORDERED);
        ordered.registerMessageListener(
                (MessageListenerOrderly) (messages, context) -> ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT);
        ordered.start();
        send(TOPIC, 0);

        broker.admin().createTopic(GROWN_TOPIC, 2);
        broker.admin().createGroup(GROWN);
        broker.admin().commit(GROWN_TOPIC, GROWN, 0, 0);
        broker.admin().commit(GROWN_TOPIC, GROWN, 1, 0);
        broker.admin().createTopic(GROWN_TOPIC, 4);
        send(GROWN_TOPIC, 2);
        send(GROWN_TOPIC, 3);
    }

    void check(StatusWatch statuses) throws InterruptedException {
        OperatorTools tools = new OperatorTools(stage);
        stage.report().check("a group that fails every message shows its dead letters", () -> {
            // Only recent dead letters mark a group, and the first batch may be too old by now.
            send(TOPIC, 0);
            statuses.await(
                    "dead letters",
                    FAILING,
                    group -> Objects.equals(group.deadLetters(), 2 * MESSAGES) && Objects.equals(group.lag(), 0L));
            statuses.await(FAILING, GroupStatus.FAILING);
            String list = tools.tidemark("groups", "list", "--topic", TOPIC);
            requireEqual("a warning in " + list, list.contains("FAILING"), true);
            String metric = "tidemark_group_dead_letters{group=\"" + FAILING + "\"} " + 2 * MESSAGES;
            Tidemark.awaitValue(
                    metric,
                    () -> tools.metrics(stage.tidemark().cluster().nodes().get(0))
                            .contains(metric),
                    true);
        });
        stage.report().check("a stalled ordered queue names the holder of its lock", () -> {
            statuses.await(ORDERED, GroupStatus.STALLED);
            String client = tools.tidemarkJson("groups", "describe", ORDERED, "--topic", TOPIC)
                    .path(0)
                    .path("client")
                    .asText();
            requireEqual("client", client, ordered.buildMQClientId());
        });
        stage.report().check("lag follows a topic that grows to 4 queues and shrinks to 3", () -> {
            statuses.await(GROWN, GroupStatus.STOPPED);
            statuses.await("lag of two queues", GROWN, group -> Objects.equals(group.lag(), 2 * MESSAGES));
            broker.admin().commit(GROWN_TOPIC, GROWN, 3, 1);
            broker.admin().createTopic(GROWN_TOPIC, 3);
            statuses.await("lag of one queue", GROWN, group -> Objects.equals(group.lag(), MESSAGES));
        });
    }

    private DefaultMQPushConsumer consumer(String group) throws IOException, MQClientException {
        broker.admin().createGroup(group);
        broker.admin().commit(TOPIC, group, 0, 0);
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(group);
        consumer.setNamesrvAddr(stage.nameServer().address());
        consumer.setClientIP(Installation.HOST);
        consumer.setMqClientApiTimeout(20_000);
        consumer.subscribe(TOPIC, "*");
        stage.<AutoCloseable>own(consumer::shutdown);
        return consumer;
    }

    private void send(String topic, int queueId) throws IOException {
        for (int i = 0; i < MESSAGES; i++) {
            broker.admin().send(topic, queueId, Map.of(), new byte[1]);
        }
    }
}
