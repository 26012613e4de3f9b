package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import java.io.IOException;
import java.util.Map;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQClientException;

/** Creates groups that each read a topic of their own name, and checks what the command line says about them. */
record GroupStage(Stage stage, Broker broker, OperatorTools tools, StatusWatch statuses) {
    GroupStage(Stage stage, Broker broker) {
        this(stage, broker, new OperatorTools(stage), new StatusWatch(stage));
    }

    /** Creates a topic with so many messages in each queue, and its group with this offset in each. */
    void create(String name, int queues, int messages, long offset) throws IOException {
        broker.admin().createTopic(name, queues);
        broker.admin().createGroup(name);
        for (int queueId = 0; queueId < queues; queueId++) {
            send(broker, name, queueId, "", messages);
            broker.admin().commit(name, name, queueId, offset);
        }
        stage.nameServer().awaitMaster(name, broker);
    }

    /** @param tag "" for none */
    static void send(Broker broker, String topic, int queueId, String tag, int messages) throws IOException {
        for (int i = 0; i < messages; i++) {
            broker.admin().send(topic, queueId, tag.isEmpty() ? Map.of() : Map.of("TAGS", tag), new byte[1]);
        }
    }

    /** Returns a push consumer that has not been started, and accepts every message. */
    DefaultMQPushConsumer consumer(String name, String tags) throws MQClientException {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(name);
        consumer.setNamesrvAddr(stage.nameServer().address());
        consumer.setClientIP(Installation.HOST);
        consumer.setInstanceName(name + tags.hashCode());
        consumer.setMqClientApiTimeout(20_000);
        consumer.subscribe(name, tags);
        consumer.registerMessageListener(
                (MessageListenerConcurrently) (messages, context) -> ConsumeConcurrentlyStatus.CONSUME_SUCCESS);
        stage.<AutoCloseable>own(consumer::shutdown);
        return consumer;
    }

    /** Requires texts in a group's description, which must offer a skip only if one of them is part of that command. Returns it. */
    String requireDescription(String group, String... texts) throws IOException, InterruptedException {
        String printed = tools.shell("tidemark groups describe --explain " + group + " 2>&1", 0)
                .out();
        for (String text : texts) {
            requireEqual("'" + text + "' in " + printed, printed.contains(text), true);
        }
        requireEqual(
                "a skip in " + printed,
                printed.contains("--to-offset"),
                String.join(" ", texts).contains("--to-offset"));
        return printed;
    }

    void awaitOffset(String group, long offset) {
        stage.tidemark().awaitOffsets(broker, group, group, Map.of(0, offset));
        Tidemark.awaitValue("the broker's offsets", () -> broker.admin().offsets(group, group), Map.of(0, offset));
    }
}
