package io.tidemark.rocketmq;

import static io.tidemark.rocketmq.TwinGroups.await;
import static org.assertj.core.api.Assertions.assertThat;

import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.consumer.store.OffsetStore;
import org.apache.rocketmq.common.message.MessageQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Everyday scenarios on a real broker, each run with RocketMQ's own store and with Tidemark's. */
@ExtendWith(Deployment.Shared.class)
@Tag("system")
class DifferentialTest {

    @Test
    void addedQueueIsConsumedFromItsFirstMessage(Deployment deployment) throws Exception {
        try (TwinGroups groups = new TwinGroups(deployment, "added-queue")) {
            groups.addQueue();
            groups.start("a");

            MessageQueue added = groups.addQueue();
            groups.send(added, 100);
            groups.rebalance();
            groups.awaitAllConsumed();
            groups.stop("a");

            groups.assertEachConsumedOnce();
            assertThat(groups.stored(added)).contains(100L);
        }
    }

    @Test
    void brokerShowsNoLagAfterLitePullConsumerHasConsumedEverything(Deployment deployment) throws Exception {
        RocketMqCluster rocketMq = deployment.rocketMq();
        MessageQueue queue = new MessageQueue("lite-lag", RocketMqCluster.BROKER, 0);
        rocketMq.createTopic(queue.getTopic(), 1);
        rocketMq.send(queue, 100);

        assertNoLagAfterConsuming(rocketMq, queue, "lite-lag-stock", null);
        assertNoLagAfterConsuming(
                rocketMq,
                queue,
                "lite-lag-tidemark",
                new TidemarkOffsetStore(deployment.client(), "lite-lag-tidemark"));
    }

    private static void assertNoLagAfterConsuming(
            RocketMqCluster rocketMq, MessageQueue queue, String group, @Nullable OffsetStore store) throws Exception {
        DefaultLitePullConsumer consumer = new DefaultLitePullConsumer(group);
        consumer.setNamesrvAddr(rocketMq.nameServerAddress());
        consumer.setOffsetStore(store);
        consumer.setAutoCommit(false);
        consumer.setPullBatchSize(32);
        consumer.subscribe(queue.getTopic(), "*");
        consumer.start();
        try {
            Consumed consumed = new Consumed();
            await(group + " consumes every message").until(() -> {
                consumed.add(consumer.poll(100));
                return consumed.count() == 100;
            });
            consumer.commit(consumer.assignment(), true);
            await("the broker shows no lag of " + group).until(() -> rocketMq.brokerOffset(group, queue) == 100);
        } finally {
            consumer.shutdown();
        }
    }
}
