package io.tidemark.scenarios.playground;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;

/** The playground's application: three topics, and groups of stock consumers that each show one condition. */
final class Shop {

    static final String ORDERS = "orders";
    static final String HEALTHY = "shipping";
    static final String SLOW = "analytics";
    static final String STUCK = "billing";
    static final String STOPPED = "archive";
    static final String FAILING = "emails";

    /** The queue with the one message that {@link #STUCK} cannot process. */
    static final int POISONED_QUEUE = 2;

    private static final long POISONED_OFFSET = 10;
    private static final String SIGNUPS = "signups";

    /** Has delayed messages, which a stock slave delivers again after a failover, even to consumers that keep running. */
    private static final String REMINDERS = "reminders";

    private static final int QUEUES = 4;
    private static final int ORDERS_PER_SECOND = 20;

    /** The time that {@link #SLOW} needs for a message. With one thread per queue, it handles a quarter of the orders. */
    private static final int SLOW_MILLIS = 800;

    private final Stage stage;
    private final SupervisedPair brokers;
    private long ordersSent;

    Shop(Stage stage, SupervisedPair brokers) {
        this.stage = stage;
        this.brokers = brokers;
    }

    /** Creates the topics and groups, and starts the consumers in this process. They end with the stage. */
    void open() throws IOException, MQClientException {
        createTopic(ORDERS, QUEUES, List.of(HEALTHY, SLOW, STUCK, STOPPED));
        createTopic(SIGNUPS, 1, List.of(FAILING));
        createTopic(REMINDERS, 1, List.of(HEALTHY));

        DefaultMQPushConsumer healthy = consumer(HEALTHY, ORDERS);
        healthy.subscribe(REMINDERS, "*");
        healthy.registerMessageListener(
                (MessageListenerConcurrently) (messages, context) -> ConsumeConcurrentlyStatus.CONSUME_SUCCESS);

        DefaultMQPushConsumer slow = consumer(SLOW, ORDERS);
        slow.registerMessageListener((MessageListenerOrderly) (messages, context) -> {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(SLOW_MILLIS));
            return ConsumeOrderlyStatus.SUCCESS;
        });

        DefaultMQPushConsumer stuck = consumer(STUCK, ORDERS);
        // With flow control it would stop pulling, and then need a restart to follow a reset.
        stuck.setPullThresholdForQueue(65_535);
        stuck.registerMessageListener((MessageListenerOrderly) (messages, context) -> isPoison(messages.get(0))
                ? ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT
                : ConsumeOrderlyStatus.SUCCESS);

        DefaultMQPushConsumer failing = consumer(FAILING, SIGNUPS);
        failing.setMaxReconsumeTimes(0);
        failing.registerMessageListener(
                (MessageListenerConcurrently) (messages, context) -> ConsumeConcurrentlyStatus.RECONSUME_LATER);

        for (DefaultMQPushConsumer consumer : List.of(healthy, slow, stuck, failing)) {
            consumer.start();
            stage.<AutoCloseable>own(consumer::shutdown);
        }
        brokers.awaitConfigCopied();
    }

    /** Sends one second's messages, and takes at least that long. */
    void sendForOneSecond() throws IOException, InterruptedException {
        Broker broker = brokers.master();
        broker.admin().send(SIGNUPS, 0, Map.of(), "signup".getBytes(US_ASCII));
        for (int i = 0; i < ORDERS_PER_SECOND; i++) {
            broker.admin().send(ORDERS, (int) (ordersSent++ % QUEUES), Map.of(), "order".getBytes(US_ASCII));
            broker.admin()
                    .send(
                            REMINDERS,
                            0,
                            Map.of(MessageConst.PROPERTY_DELAY_TIME_LEVEL, "1"),
                            "reminder".getBytes(US_ASCII));
            Thread.sleep(1_000 / ORDERS_PER_SECOND);
        }
    }

    private static boolean isPoison(MessageExt message) {
        return message.getQueueId() == POISONED_QUEUE && message.getQueueOffset() == POISONED_OFFSET;
    }

    private void createTopic(String topic, int queues, List<String> groups) throws IOException {
        Broker broker = brokers.master();
        broker.admin().createTopic(topic, queues);
        for (String group : groups) {
            broker.admin().createGroup(group);
            broker.admin().createTopic(MixAll.getRetryTopic(group), 1);
            for (int queueId = 0; queueId < queues; queueId++) {
                broker.admin().commit(topic, group, queueId, 0);
            }
        }
        stage.nameServer().awaitMaster(topic, broker);
    }

    private DefaultMQPushConsumer consumer(String group, String topic) throws MQClientException {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(group);
        consumer.setNamesrvAddr(stage.nameServer().address());
        consumer.setClientIP(Installation.HOST);
        consumer.setInstanceName(group + "-1");
        consumer.setMqClientApiTimeout(20_000);
        consumer.setHeartbeatBrokerInterval(5_000);
        consumer.setPollNameServerInterval(2_000);
        consumer.setConsumeThreadMin(QUEUES + 1);
        consumer.subscribe(topic, "*");
        return consumer;
    }
}
