package io.tidemark.rocketmq;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.rocketmq.client.consumer.store.LocalFileOffsetStore;
import org.apache.rocketmq.client.consumer.store.OffsetStore;
import org.apache.rocketmq.client.consumer.store.RemoteBrokerOffsetStore;
import org.apache.rocketmq.client.impl.MQClientManager;
import org.apache.rocketmq.client.impl.consumer.DefaultLitePullConsumerImpl;
import org.apache.rocketmq.client.impl.consumer.DefaultMQPullConsumerImpl;
import org.apache.rocketmq.client.impl.consumer.DefaultMQPushConsumerImpl;
import org.apache.rocketmq.client.impl.consumer.MQConsumerInner;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The search for the running consumer that uses a store, and so for its brokers. RocketMQ passes a store no reference to its
 * consumer, but registers every running consumer of the JVM under its group. Thread-safe.
 */
final class BrokerLookup {

    private static final Logger LOG = LoggerFactory.getLogger(TidemarkOffsetStore.class);

    private final String group;
    private final AtomicBoolean warned = new AtomicBoolean();

    BrokerLookup(String group) {
        this.group = group;
    }

    /** Returns the brokers of the store's consumer, or empty if that consumer is not running or cannot be identified. */
    Optional<BrokerOffsets> brokersOf(OffsetStore store) {
        try {
            Optional<MQClientInstance> instance = instanceOf(store);
            if (instance.isEmpty()) {
                warnOnce(
                        "no running consumer of this group uses this store; create the store with the consumer's group,"
                                + " including its namespace");
            }
            return instance.map(found -> new ConsumerBrokers(found, group));
        } catch (NoSuchMethodError e) {
            warnOnce("this rocketmq-client does not list its consumers (" + e.getMessage() + "); use version 5.5.0");
            return Optional.empty();
        }
    }

    private Optional<MQClientInstance> instanceOf(OffsetStore store) {
        List<MQClientInstance> wrapping = new ArrayList<>();
        for (MQClientInstance instance :
                MQClientManager.getInstance().getFactoryTable().values()) {
            OffsetStore used = storeOf(instance.selectConsumer(group));
            if (used == store) {
                return Optional.of(instance);
            }
            if (mayWrapAnotherStore(used)) {
                wrapping.add(instance);
            }
        }
        // An application's wrapper hides the store. Any such consumer will do if all of them use the same name servers.
        long deployments = wrapping.stream()
                .map(instance -> instance.getClientConfig().getNamesrvAddr())
                .distinct()
                .count();
        return deployments == 1 ? Optional.of(wrapping.get(0)) : Optional.empty();
    }

    private static boolean mayWrapAnotherStore(@Nullable OffsetStore store) {
        return store != null
                && !(store instanceof TidemarkOffsetStore
                        || store instanceof RemoteBrokerOffsetStore
                        || store instanceof LocalFileOffsetStore);
    }

    @SuppressWarnings("deprecation") // the pull consumer is deprecated, and still in use
    private static @Nullable OffsetStore storeOf(@Nullable MQConsumerInner consumer) {
        if (consumer instanceof DefaultMQPushConsumerImpl push) {
            return push.getOffsetStore();
        }
        if (consumer instanceof DefaultLitePullConsumerImpl lite) {
            return lite.getOffsetStore();
        }
        return consumer instanceof DefaultMQPullConsumerImpl pull ? pull.getOffsetStore() : null;
    }

    private void warnOnce(String cause) {
        if (warned.compareAndSet(false, true)) {
            LOG.warn(
                    "group={}: offsets are neither checked against the brokers nor copied to them, so a new queue starts"
                            + " at consumeFromWhere: {}",
                    group,
                    cause);
        }
    }
}
