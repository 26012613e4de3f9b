package io.tidemark.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.rocketmq.client.consumer.DefaultMQPullConsumer;
import org.apache.rocketmq.common.message.MessageQueue;

/** A program that checks {@link BrokerLookup} and every method of {@link ConsumerBrokers} on the RocketMQ client of its class path. */
final class BrokerRequests {

    private BrokerRequests() {}

    /** Takes the name server, and a topic whose queue 0 has three messages and whose queue 1 has none. */
    @SuppressWarnings("deprecation") // the pull consumer sends no requests of its own
    public static void main(String[] arguments) throws Exception {
        String topic = arguments[1];
        DefaultMQPullConsumer consumer = new DefaultMQPullConsumer(topic);
        consumer.setNamesrvAddr(arguments[0]);
        consumer.start();
        try {
            OffsetsAtBrokers brokers = new BrokerLookup(topic)
                    .brokersOf(consumer.getDefaultMQPullConsumerImpl().getOffsetStore())
                    .orElseThrow();
            MessageQueue queue = new MessageQueue(topic, RocketMqCluster.BROKER, 0);
            TwinGroups.await("the client is connected").ignoreExceptions().until(() -> brokers.end(queue) == 3);
            assertThat(brokers.start(queue)).isZero();
            assertThat(brokers.offset(new MessageQueue(topic, RocketMqCluster.BROKER, 1)))
                    .isEqualTo(QueueOffset.NONE);
            long firstMillis = brokers.firstStoreMillis(queue);
            assertThat(brokers.storeMillis(queue, 0)).hasValue(firstMillis);
            assertThat(brokers.offsetAt(queue, firstMillis)).isZero();
            assertThat(brokers.bootMillis(queue).orElseThrow()).isBetween(1L, firstMillis);
            assertThat(brokers.startsAtEnd(queue)).isFalse();
            brokers.commit(queue, 2);
            TwinGroups.await("the broker has the commit").until(() -> brokers.offset(queue) == 2);
            assertThat(brokers.baseline(queue)).isEqualTo(QueueOffset.NONE);
            brokers.commitBaseline(queue, 0);
            TwinGroups.await("the broker has the baseline").until(() -> brokers.baseline(queue) == 0);
            assertThat(brokers.offset(queue)).isEqualTo(2);
        } finally {
            consumer.shutdown();
        }
        System.exit(0);
    }
}
