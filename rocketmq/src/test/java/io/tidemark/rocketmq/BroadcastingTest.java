package io.tidemark.rocketmq;

import static io.tidemark.rocketmq.TwinGroups.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.testkit.cluster.JavaProcess;
import java.nio.file.Path;
import java.util.List;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPullConsumer;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.protocol.heartbeat.MessageModel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real consumers in broadcasting mode, which would share one offset for each queue in Tidemark. */
@Tag("slow")
@ExtendWith(Deployment.Shared.class)
@SuppressWarnings("deprecation") // RocketMQ deprecates the pull consumer, and a push consumer's setOffsetStore
class BroadcastingTest {

    @RegisterExtension
    final LogLines log = new LogLines();

    private final Deployment deployment;
    private final RocketMqCluster rocketMq;

    BroadcastingTest(Deployment deployment) {
        this.deployment = deployment;
        this.rocketMq = deployment.rocketMq();
    }

    @Test
    void litePullConsumerDoesNotStart() {
        DefaultLitePullConsumer consumer = new DefaultLitePullConsumer("broadcast-lite");
        consumer.setNamesrvAddr(rocketMq.nameServerAddress());
        consumer.setInstanceName("broadcast-lite");
        consumer.setMessageModel(MessageModel.BROADCASTING);
        consumer.setOffsetStore(new TidemarkOffsetStore(deployment.client(), "broadcast-lite"));
        try {
            assertThatThrownBy(consumer::start).hasMessageContainingAll("broadcasting", "setOffsetStore");
        } finally {
            consumer.shutdown();
        }
    }

    /** Runs in a JVM of its own, because the other tests' clients have instance names. */
    @ParameterizedTest
    @EnumSource(names = {"V4_9", "CURRENT"})
    void pushAndPullConsumersWithDefaultSettingsDoNotStart(ClientRelease release, @TempDir Path directory)
            throws Exception {
        try (JavaProcess program =
                release.start(directory, BroadcastingStart.class, List.of(rocketMq.nameServerAddress()))) {
            assertThat(program.awaitExit()).as("%s", program.printed()).isZero();
            assertThat(program.printed())
                    .filteredOn(line -> line.startsWith("result: "))
                    .containsExactly(
                            "result: BROADCASTING refused",
                            "result: BROADCASTING refused",
                            "result: CLUSTERING started",
                            "result: CLUSTERING started");
        }
    }

    @Test
    void pushConsumerGetsNoQueue() throws Exception {
        rocketMq.createTopic("broadcast-push", 1);
        rocketMq.send(new MessageQueue("broadcast-push", RocketMqCluster.BROKER, 0), 5);
        Consumed consumed = new Consumed();
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer("broadcast-push");
        consumer.setNamesrvAddr(rocketMq.nameServerAddress());
        consumer.setInstanceName("broadcast-push");
        consumer.setMessageModel(MessageModel.BROADCASTING);
        consumer.setOffsetStore(new TidemarkOffsetStore(deployment.client(), "broadcast-push"));
        consumer.subscribe("broadcast-push", "*");
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            consumed.add(messages);
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        try {
            consumer.start();
            await("the consumer reads its offset")
                    .until(() -> consumed.count() > 0
                            || !log.warnings("broadcasting").isEmpty());
        } finally {
            consumer.shutdown();
        }
        assertThat(consumed.all()).isEmpty();
        assertThat(deployment.client().describeGroup("broadcast-push").positions())
                .isEmpty();
    }

    @Test
    void pullConsumerNeitherReadsNorCommits() throws Exception {
        MessageQueue queue = new MessageQueue("broadcast-pull", RocketMqCluster.BROKER, 0);
        rocketMq.createTopic(queue.getTopic(), 1);
        DefaultMQPullConsumer consumer = new DefaultMQPullConsumer("broadcast-pull");
        consumer.setNamesrvAddr(rocketMq.nameServerAddress());
        consumer.setInstanceName("broadcast-pull");
        consumer.setMessageModel(MessageModel.BROADCASTING);
        consumer.setOffsetStore(new TidemarkOffsetStore(deployment.client(), "broadcast-pull"));
        consumer.start();
        try {
            assertThatThrownBy(() -> consumer.fetchConsumeOffset(queue, true)).hasMessageContaining("broadcasting");
            assertThatThrownBy(() -> consumer.getOffsetStore().updateConsumeOffsetToBroker(queue, 1, false))
                    .hasMessageContaining("broadcasting");
        } finally {
            consumer.shutdown();
        }
    }
}
