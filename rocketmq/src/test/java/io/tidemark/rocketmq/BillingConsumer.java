package io.tidemark.rocketmq;

import static org.apache.rocketmq.client.consumer.store.ReadOffsetType.READ_FROM_MEMORY;

import io.tidemark.core.offset.PositionKey;
import java.time.Duration;
import org.apache.rocketmq.common.message.MessageQueue;

/** A consumer of {@code orders} in the group {@code billing}: its offset store, and the cluster that this asks. */
final class BillingConsumer {

    static final MessageQueue Q0 = new MessageQueue("orders", "broker-a", 0);
    static final MessageQueue Q1 = new MessageQueue("orders", "broker-a", 1);
    static final PositionKey KEY0 = PositionKey.of("broker-a", "orders", "billing", 0);

    /** What {@link ScriptedOffsets} records for a commit, without the offset at its end. */
    static final String COMMIT0 = "commit orders@billing@broker-a 0 = ";

    static final String COMMIT1 = "commit orders@billing@broker-a 1 = ";

    static final String READ0 = "read orders@billing@broker-a 0";

    final ScriptedOffsets cluster = new ScriptedOffsets();
    final TidemarkOffsetStore store = store("billing", Duration.ZERO);

    /** Another one over the same cluster; {@code lateness} is how long a queue's former owner may still commit. */
    TidemarkOffsetStore store(String group, Duration lateness) {
        return new TidemarkOffsetStore(cluster, group, Duration.ofSeconds(10), lateness, () -> false);
    }

    /** The offset that the store has in memory, or -1. */
    long memory(MessageQueue mq) {
        return store.readOffset(mq, READ_FROM_MEMORY);
    }

    static Thread onThread(Runnable work) {
        Thread thread = new Thread(work);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
