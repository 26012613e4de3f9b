package io.tidemark.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.client.BrokerQueues;
import io.tidemark.client.ServerAddress;
import io.tidemark.testkit.cluster.ClusterNode;
import java.time.Instant;
import java.util.Optional;
import org.apache.rocketmq.common.message.MessageQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
@ExtendWith(Deployment.Shared.class)
class BrokerQueuesTest {

    @ParameterizedTest
    @EnumSource
    void readsTheBoundsOfAQueueAndTheOffsetAtATime(RocketMqVersion version, Deployment deployment) throws Exception {
        RocketMqCluster rocketMq = deployment.rocketMq();
        BrokerProcess broker = rocketMq.broker(version);
        String topic = "bounds-" + version;
        MessageQueue queue = new MessageQueue(topic, broker.name(), 1);
        rocketMq.createTopic(broker, topic, 2);
        rocketMq.send(queue, 1);
        Instant between = Instant.now().plusMillis(1);
        TwinGroups.await("the clock advances").until(() -> Instant.now().isAfter(between));
        rocketMq.send(queue, 2);

        try (BrokerQueues queues = BrokerQueues.open(
                ServerAddress.parse(broker.address()), ClusterNode.PATIENCE, Optional.empty(), Optional.empty())) {
            assertThat(queues.readableQueues(topic)).isEqualTo(2);
            assertThat(queues.readableQueues("no-such-topic")).isZero();
            assertThat(queues.start(topic, 1)).isZero();
            assertThat(queues.end(topic, 1)).isEqualTo(3);
            assertThat(queues.end(topic, 0)).isZero();
            assertThat(queues.offsetAt(topic, 1, Instant.MIN)).isZero();
            assertThat(queues.offsetAt(topic, 1, between)).isEqualTo(1);
            assertThat(queues.offsetAt(topic, 1, Instant.MAX)).isEqualTo(3);

            Instant shared = rocketMq.sendFirstBatch(new MessageQueue(topic, broker.name(), 0), 9);
            assertThat(queues.offsetAt(topic, 0, shared)).isZero();
            assertThat(queues.offsetAt(topic, 0, shared.plusMillis(1))).isEqualTo(9);
        }
    }
}
