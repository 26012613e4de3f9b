package io.tidemark.rocketmq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testkit.RocketMqLauncher;
import io.tidemark.testkit.RocketMqServer;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.protocol.admin.OffsetWrapper;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;
import org.jspecify.annotations.Nullable;

/** RocketMQ's name server and a version 5 broker, in processes of their own. Owned by the test's thread. */
final class RocketMqCluster implements AutoCloseable {

    static final String BROKER = "broker-a";

    private static final int SEND_TIMEOUT_MILLIS = 30_000;

    private final Path directory;
    private final RocketMqServer nameServer;
    private final DefaultMQAdminExt admin = new DefaultMQAdminExt("administration", SEND_TIMEOUT_MILLIS);
    private final DefaultMQProducer producer = new DefaultMQProducer("queue-producer");
    private final BrokerProcess broker;
    private @Nullable BrokerProcess version4Broker;
    private int sentCount;

    RocketMqCluster(Path directory) throws IOException, MQClientException {
        this.directory = directory;
        Path home = directory.resolve("namesrv");
        nameServer = RocketMqServer.nameServer(home, RocketMqVersion.V5.in(home));
        admin.setNamesrvAddr(nameServerAddress());
        producer.setNamesrvAddr(nameServerAddress());
        producer.setSendMsgTimeout(SEND_TIMEOUT_MILLIS);
        nameServer.launch();
        broker = new BrokerProcess(directory.resolve(BROKER), BROKER, RocketMqVersion.V5, admin);
        try {
            nameServer.awaitStarted();
            admin.start();
            producer.start();
            broker.awaitRegistered();
        } catch (Exception e) {
            close();
            throw e;
        }
    }

    String nameServerAddress() {
        return nameServer.address();
    }

    BrokerProcess broker() {
        return broker;
    }

    BrokerProcess broker(RocketMqVersion version) throws IOException {
        return version == RocketMqVersion.V4 ? version4Broker() : broker;
    }

    /** Returns a second broker, of version 4, and starts it on first use. */
    BrokerProcess version4Broker() throws IOException {
        if (version4Broker == null) {
            version4Broker = new BrokerProcess(directory.resolve("broker-b"), "broker-b", RocketMqVersion.V4, admin);
        }
        version4Broker.awaitRegistered();
        return version4Broker;
    }

    void createTopic(String topic, int queues) throws Exception {
        createTopic(broker, topic, queues);
    }

    /** Creates a topic or changes its number of queues, and waits until the name server has the route. */
    void createTopic(BrokerProcess on, String topic, int queues) throws Exception {
        admin.createAndUpdateTopicConfig(on.address(), new TopicConfig(topic, queues, queues));
        nameServer
                .process()
                .await(
                        "the name server knows " + topic,
                        () -> admin.examineTopicRouteInfo(topic).getQueueDatas().stream()
                                .anyMatch(data ->
                                        data.getBrokerName().equals(on.name()) && data.getReadQueueNums() == queues));
    }

    void deleteTopic(BrokerProcess on, String topic) throws Exception {
        admin.deleteTopicInBroker(Set.of(on.address()), topic);
        admin.deleteTopicInNameServer(Set.of(nameServerAddress()), topic);
    }

    /** Sends messages to one queue, and returns their bodies, which are unique in this cluster. */
    List<String> send(MessageQueue queue, int count) throws Exception {
        long end = end(queue);
        List<String> bodies = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String body = "message-" + sentCount++;
            Message message = new Message(queue.getTopic(), body.getBytes(UTF_8));
            assertThat(producer.send(message, queue).getSendStatus()).isEqualTo(SendStatus.SEND_OK);
            bodies.add(body);
        }
        nameServer.process().await("the messages are in " + queue, () -> end(queue) == end + count);
        return bodies;
    }

    /** Sends messages to an empty queue in one batch, and returns the store time that they share. */
    Instant sendFirstBatch(MessageQueue queue, int count) throws Exception {
        List<Message> batch = Stream.generate(() -> new Message(queue.getTopic(), new byte[1]))
                .limit(count)
                .toList();
        assertThat(producer.send(batch, queue).getSendStatus()).isEqualTo(SendStatus.SEND_OK);
        nameServer.process().await("the messages are in " + queue, () -> end(queue) == count);
        return Instant.ofEpochMilli(admin.earliestMsgStoreTime(queue));
    }

    /** Returns the offset after a queue's last message. */
    @SuppressWarnings("deprecation") // the replacement uses a request that version 4 brokers do not support
    long end(MessageQueue queue) throws MQClientException {
        return admin.maxOffset(queue);
    }

    /** Returns a group's offset as {@code mqadmin consumerProgress} shows it, or 0 if the broker has none. */
    long brokerOffset(String group, MessageQueue queue) throws Exception {
        OffsetWrapper progress = admin.examineConsumeStats(
                        broker.address(), group, queue.getTopic(), SEND_TIMEOUT_MILLIS)
                .getOffsetTable()
                .get(queue);
        return progress == null ? 0 : progress.getConsumerOffset();
    }

    void setBrokerOffset(String group, MessageQueue queue, long offset) throws Exception {
        admin.updateConsumeOffset(broker.address(), group, queue, offset);
    }

    /** Sends the requests with which {@code mqadmin} of the given version resets one queue of a stopped group. */
    void resetStopped(RocketMqVersion version, String group, MessageQueue queue, long offset) throws Exception {
        String address = broker(version).address();
        if (version == RocketMqVersion.V4) {
            admin.updateConsumeOffset(address, group, queue, offset);
        } else {
            admin.resetOffsetByQueueId(address, group, queue.getTopic(), queue.getQueueId(), offset);
        }
    }

    /** Sends the request with which {@code mqadmin} resets a running group to before the first message. */
    void resetRunningToStart(String group, String topic) throws Exception {
        assertThat(admin.resetOffsetByTimestamp(topic, group, 1, true)).isNotEmpty();
    }

    /** Runs {@code mqadmin resetOffsetByTime} of the given version, to before the first message. */
    void resetToStart(RocketMqVersion version, String group, String topic) throws Exception {
        RocketMqLauncher launcher = version.in(directory.resolve("mqadmin-" + group));
        try (JavaProcess mqadmin = launcher.start(
                List.of(),
                "org.apache.rocketmq.tools.command.MQAdminStartup",
                "resetOffsetByTime",
                "-n",
                nameServerAddress(),
                "-g",
                group,
                "-t",
                topic,
                "-s",
                "1")) {
            mqadmin.awaitExit();
            assertThat(mqadmin.printed()).anyMatch(line -> line.contains("#queueId"));
        }
    }

    @Override
    public void close() {
        producer.shutdown();
        admin.shutdown();
        if (version4Broker != null) {
            version4Broker.close();
        }
        broker.close();
        nameServer.close();
    }
}
