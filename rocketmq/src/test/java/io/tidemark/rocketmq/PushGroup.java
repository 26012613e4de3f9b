package io.tidemark.rocketmq;

import static java.util.Objects.requireNonNull;

import io.tidemark.testkit.cluster.ClusterNode;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.rebalance.AllocateMessageQueueAveragely;
import org.apache.rocketmq.client.consumer.store.OffsetStore;
import org.apache.rocketmq.client.consumer.store.ReadOffsetType;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.impl.consumer.DefaultMQPushConsumerImpl;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.common.message.MessageQueue;
import org.jspecify.annotations.Nullable;

/**
 * The push consumers of one group and topic, with RocketMQ's default {@code CONSUME_FROM_LAST_OFFSET}. Queues are assigned in the
 * order of the members' names. Route refreshes and persists, except the first, happen when the test asks for them.
 */
@SuppressWarnings("deprecation") // RocketMQ deprecates the accessors of a push consumer's store and implementation
final class PushGroup implements AutoCloseable {

    private static final int NEVER_MILLIS = (int) TimeUnit.HOURS.toMillis(1);

    private final String nameServer;
    private final String name;
    private final String topic;
    private final Supplier<@Nullable OffsetStore> stores;
    private final NavigableMap<String, DefaultMQPushConsumer> members = new TreeMap<>();
    private final Consumed consumed = new Consumed();

    /** @param stores supplies each member's store; null selects RocketMQ's own */
    PushGroup(String nameServer, String name, String topic, Supplier<@Nullable OffsetStore> stores) {
        this.nameServer = nameServer;
        this.name = name;
        this.topic = topic;
        this.stores = stores;
    }

    String name() {
        return name;
    }

    Consumed consumed() {
        return consumed;
    }

    void start(String member) throws MQClientException {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(name);
        consumer.setNamesrvAddr(nameServer);
        consumer.setInstanceName(name + "-" + member);
        consumer.setPollNameServerInterval(NEVER_MILLIS);
        consumer.setPersistConsumerOffsetInterval(NEVER_MILLIS);
        consumer.setConsumeThreadMin(2);
        consumer.setAwaitTerminationMillisWhenShutdown(ClusterNode.PATIENCE.toMillis());
        consumer.setOffsetStore(stores.get());
        consumer.subscribe(topic, "*");
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            consumed.add(messages);
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        members.put(member, consumer);
        consumer.start();
    }

    void stop(String member) {
        requireNonNull(members.remove(member)).shutdown();
    }

    void persist() {
        members.values().forEach(consumer -> impl(consumer).persistConsumerOffset());
    }

    /** Returns whether a member's store has an offset of the queue in memory. */
    boolean remembers(String member, MessageQueue queue) {
        return requireNonNull(members.get(member))
                .getOffsetStore()
                .cloneOffsetTable(topic)
                .containsKey(queue);
    }

    /** Returns the in-memory offsets of the members that own the queue. */
    List<Long> ownersOffsets(MessageQueue queue) {
        return members.values().stream()
                .filter(consumer ->
                        impl(consumer).getRebalanceImpl().getProcessQueueTable().containsKey(queue))
                .map(consumer -> consumer.getOffsetStore().readOffset(queue, ReadOffsetType.READ_FROM_MEMORY))
                .toList();
    }

    /** Returns whether every member owns exactly its share of the queues. Triggers a rebalance of each member that does not. */
    boolean rebalance(List<MessageQueue> queues) {
        List<String> clientIds = members.values().stream()
                .map(DefaultMQPushConsumer::buildMQClientId)
                .toList();
        boolean balanced = true;
        for (DefaultMQPushConsumer consumer : members.values()) {
            List<MessageQueue> share =
                    new AllocateMessageQueueAveragely().allocate(name, consumer.buildMQClientId(), queues, clientIds);
            Set<MessageQueue> owned = impl(consumer).getRebalanceImpl().getProcessQueueTable().keySet().stream()
                    .filter(queue -> queue.getTopic().equals(topic))
                    .collect(Collectors.toSet());
            if (!owned.equals(Set.copyOf(share))) {
                balanced = false;
                MQClientInstance instance = impl(consumer).getmQClientFactory();
                instance.updateTopicRouteInfoFromNameServer(topic);
                instance.sendHeartbeatToAllBrokerWithLock();
                instance.rebalanceImmediately();
            }
        }
        return balanced;
    }

    @Override
    public void close() {
        List.copyOf(members.keySet()).forEach(this::stop);
    }

    private static DefaultMQPushConsumerImpl impl(DefaultMQPushConsumer consumer) {
        return consumer.getDefaultMQPushConsumerImpl();
    }
}
