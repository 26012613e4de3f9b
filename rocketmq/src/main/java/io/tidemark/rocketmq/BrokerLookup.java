package io.tidemark.rocketmq;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    /** A consumer may be using the store, but its brokers are unknown. */
    static final class UnknownConsumerException extends RuntimeException {
        private static final long serialVersionUID = 1;

        UnknownConsumerException(String reason, @Nullable Throwable cause) {
            super("cannot identify the store's consumer, so a queue that Tidemark lacks waits: " + reason, cause);
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(TidemarkOffsetStore.class);

    private final String group;
    private final AtomicBoolean warned = new AtomicBoolean();
    private final AtomicBoolean loggedBroadcasting = new AtomicBoolean();

    /** Whether any consumer may have used the store. A consumer can still read after its shutdown has unregistered it. */
    private volatile boolean mayHaveConsumer;

    BrokerLookup(String group) {
        this.group = group;
    }

    /**
     * Returns the brokers of the store's consumer, or empty if the application uses the store without a consumer.
     *
     * @throws UnknownConsumerException if neither is certain
     */
    Optional<OffsetsAtBrokers> brokersOf(OffsetStore store) {
        List<MQClientInstance> wrapping = new ArrayList<>();
        for (Object value : table(MQClientManager.getInstance(), "factoryTable").values()) {
            MQClientInstance instance = (MQClientInstance) value;
            for (Map.Entry<?, ?> consumer : table(instance, "consumerTable").entrySet()) {
                OffsetStore used = storeOf(consumer.getValue());
                boolean sameGroup = group.equals(consumer.getKey());
                if (used == store || sameGroup || mayWrapAnotherStore(used)) {
                    mayHaveConsumer = true;
                }
                if (used == store) {
                    // The brokers know the consumer's group, which may have a namespace that the store's lacks.
                    return Optional.of(new ConsumerBrokers(instance, (String) consumer.getKey()));
                }
                if (sameGroup && mayWrapAnotherStore(used)) {
                    wrapping.add(instance);
                }
            }
        }
        // An application's wrapper hides the store. Any such consumer will do if all of them use the same name servers.
        long deployments = wrapping.stream()
                .map(instance -> instance.getMQClientAPIImpl().getNameServerAddressList())
                .map(addresses -> addresses == null ? Set.of() : Set.copyOf(addresses))
                .distinct()
                .count();
        if (deployments == 1) {
            return Optional.of(new ConsumerBrokers(wrapping.get(0), group));
        }
        String reason =
                "no running consumer has this store; pass it to setOffsetStore. A wrapped store needs the consumer's"
                        + " group, with its namespace, and one name server address for that group";
        warnOnce(reason);
        if (mayHaveConsumer) {
            throw new UnknownConsumerException(reason, null);
        }
        return Optional.empty();
    }

    /**
     * Throws if the store's consumer is in broadcasting mode. A push or pull consumer registers only after it has loaded its
     * store, so until then only {@link #requireClusteringAtStart} can tell.
     *
     * @throws IllegalStateException if the consumer broadcasts
     */
    void requireClustering(OffsetStore store) {
        if (isBroadcasting(store)) {
            rejectBroadcasting();
        }
    }

    /** As {@link #requireClustering}, for a consumer that is loading its store. */
    void requireClusteringAtStart(OffsetStore store) {
        if (isBroadcasting(store) || (ConsumerCalls.isStarting() && hasKeptDefaultName())) {
            rejectBroadcasting();
        }
    }

    /**
     * Whether the starting consumer's client instance is certain to be called DEFAULT. RocketMQ gives a clustering consumer a new name
     * instead, before it creates that instance and loads the store. An instance with an application's own name may be any consumer's.
     */
    private boolean hasKeptDefaultName() {
        boolean hasNewDefault = false;
        try {
            for (Map.Entry<?, ?> instance :
                    table(MQClientManager.getInstance(), "factoryTable").entrySet()) {
                String clientId = (String) instance.getKey();
                // An instance registers a producer of its own when it starts.
                boolean isNew = table(instance.getValue(), "producerTable").isEmpty();
                if (clientId.matches("[^@]*@DEFAULT(@.*)?")) {
                    hasNewDefault |= isNew;
                } else if (isNew || !clientId.matches("[^@]*@[0-9]+#-?[0-9]+(@.*)?")) {
                    return false;
                }
            }
        } catch (UnknownConsumerException alreadyLogged) {
            return false;
        }
        return hasNewDefault;
    }

    private void rejectBroadcasting() {
        String message = "group=" + group + ": TidemarkOffsetStore does not support broadcasting mode, because the"
                + " group's consumers would overwrite each other's offsets. The consumer reads and commits nothing."
                + " Remove the call of setOffsetStore, or use MessageModel.CLUSTERING";
        // RocketMQ's rebalancing writes the exception only to RocketMQ's own log file.
        if (loggedBroadcasting.compareAndSet(false, true)) {
            LOG.error(message);
        }
        throw new IllegalStateException(message);
    }

    private boolean isBroadcasting(OffsetStore store) {
        try {
            for (Object instance :
                    table(MQClientManager.getInstance(), "factoryTable").values()) {
                for (Map.Entry<?, ?> consumer : table(instance, "consumerTable").entrySet()) {
                    OffsetStore used = storeOf(consumer.getValue());
                    if (used == store || (group.equals(consumer.getKey()) && mayWrapAnotherStore(used))) {
                        // By reflection, because 5.1 moved the result's class to another package.
                        Object model =
                                MQConsumerInner.class.getMethod("messageModel").invoke(consumer.getValue());
                        if (((Enum<?>) model).name().equals("BROADCASTING")) {
                            return true;
                        }
                    }
                }
            }
        } catch (UnknownConsumerException | ReflectiveOperationException e) {
            warnOnce("cannot inspect RocketMQ's consumers (" + e + "); use a client from 4.5 to 5.5");
        }
        return false;
    }

    /** Reads a private map, because clients before 5.3.3 have no accessor. */
    private Map<?, ?> table(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return (Map<?, ?>) field.get(owner);
        } catch (ReflectiveOperationException | RuntimeException e) {
            String reason = "cannot list RocketMQ's consumers (" + e + "); use a client from 4.5 to 5.5";
            warnOnce(reason);
            throw new UnknownConsumerException(reason, e);
        }
    }

    private static boolean mayWrapAnotherStore(@Nullable OffsetStore store) {
        return store != null
                && !(store instanceof TidemarkOffsetStore
                        || store.getClass() == RemoteBrokerOffsetStore.class
                        || store.getClass() == LocalFileOffsetStore.class);
    }

    @SuppressWarnings("deprecation") // the pull consumer is deprecated, and still in use
    private static @Nullable OffsetStore storeOf(Object consumer) {
        if (consumer instanceof DefaultMQPushConsumerImpl push) {
            return push.getOffsetStore();
        }
        if (consumer instanceof DefaultMQPullConsumerImpl pull) {
            return pull.getOffsetStore();
        }
        // Last, because clients before 4.6 lack this class.
        return consumer instanceof DefaultLitePullConsumerImpl lite ? lite.getOffsetStore() : null;
    }

    private void warnOnce(String cause) {
        if (warned.compareAndSet(false, true)) {
            LOG.warn("group={}: offsets are neither checked against the brokers nor copied to them: {}", group, cause);
        }
    }
}
