package io.tidemark.dist.image;

import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.PositionKey;
import java.io.PrintStream;
import java.util.Optional;
import org.apache.rocketmq.client.consumer.store.OffsetStore;
import org.apache.rocketmq.client.consumer.store.ReadOffsetType;
import org.apache.rocketmq.client.consumer.store.RemoteBrokerOffsetStore;
import org.apache.rocketmq.client.impl.MQClientManager;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;

/**
 * Sends messages with RocketMQ's client, and commits each one synchronously at the broker. The broker's offset must never
 * fall behind an acknowledged commit, as that of a stock broker does after a kill.
 */
final class BrokerLoad implements Load {

    static final String TOPIC = "orders";
    static final String GROUP = "billing";

    private static final long QUERY_FAILED = -2;

    private final MessageQueue queue = new MessageQueue(TOPIC, "broker-a", 0);
    private final TidemarkClient tidemark;
    private final DefaultMQProducer producer;
    private final OffsetStore broker;
    private long acknowledged = -1;

    private BrokerLoad(TidemarkClient tidemark, DefaultMQProducer producer) {
        this.tidemark = tidemark;
        this.producer = producer;
        this.broker =
                new RemoteBrokerOffsetStore(MQClientManager.getInstance().getOrCreateMQClientInstance(producer), GROUP);
    }

    public static void main(String[] servers) throws Exception {
        PrintStream responses = System.out;
        System.setOut(System.err); // RocketMQ's logging prints there
        DefaultMQProducer producer = new DefaultMQProducer("load");
        producer.setNamesrvAddr("namesrv:9876");
        // A restarted container may have a new address.
        producer.setPollNameServerInterval(1000);
        producer.start();
        try (TidemarkClient client = TidemarkClient.builder().servers(servers).build()) {
            new BrokerLoad(client, producer).run(responses);
        } finally {
            producer.shutdown();
        }
    }

    @Override
    public void commit() throws Exception {
        long next = producer.send(new Message(TOPIC, new byte[1]), queue).getQueueOffset() + 1;
        long stored = broker.readOffset(queue, ReadOffsetType.READ_FROM_STORE);
        if (stored == QUERY_FAILED) {
            throw new IllegalStateException("the offset query failed");
        }
        if (stored < acknowledged) {
            throw new AssertionError(acknowledged + " was acknowledged, but the broker has " + stored);
        }
        broker.updateConsumeOffsetToBroker(queue, next, /* isOneway= */ false);
        acknowledged = next;
    }

    @Override
    public void verify() throws TidemarkException {
        Optional<Long> stored = tidemark.fetch(PositionKey.of(queue.getBrokerName(), TOPIC, GROUP, 0))
                .offset();
        if (!stored.equals(Optional.of(acknowledged))) {
            throw new AssertionError(acknowledged + " was acknowledged, but Tidemark has " + stored);
        }
    }
}
