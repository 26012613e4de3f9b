package io.tidemark.broker.host.resets;

import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.sync.table.RowNames;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.jspecify.annotations.Nullable;

/** Resets with {@code useServerSideResetOffset}: the broker redirects the next pull or POP of each queue. */
final class ServerSideResets {
    private final BrokerController controller;
    private final ConsumerOffsetManager manager;

    /** The offsets that the plug-in has assigned, by row name and queue id. */
    private final Map<List<Object>, Long> assigned = new ConcurrentHashMap<>();

    ServerSideResets(BrokerController controller) {
        this.controller = controller;
        this.manager = controller.getConsumerOffsetManager();
    }

    void redirect(String row, Map<Integer, Long> offsets) {
        String topic = RowNames.topic(row);
        String group = RowNames.group(row);
        if (Symbol.LOCAL_POP_RECORDS.isTrue(controller.getBrokerConfig())) {
            Symbol.CLEAR_PULL_OFFSETS.call(manager, group, topic);
        }

        offsets.forEach((queueId, offset) -> {
            assigned.put(ConsumerResets.key(row, queueId), offset);
            manager.assignResetOffset(topic, group, queueId, offset);
            controller.getPopInflightMessageCounter().clearInFlightMessageNum(topic, group, queueId);
            // A long poll on an idle queue would otherwise notice the reset only when it times out.
            controller.getPullRequestHoldService().notifyMessageArriving(topic, queueId, Long.MAX_VALUE);
            Symbol.WAKE_POP.call(controller.getPopMessageProcessor(), topic, group, queueId);
        });
    }

    /** Returns the offset that no consumer has picked up yet, or null. */
    @Nullable
    Long pendingOffset(String row, int queueId) {
        String topic = RowNames.topic(row);
        String group = RowNames.group(row);
        List<Object> key = ConsumerResets.key(row, queueId);
        // A different offset means that a later reset at the broker has replaced the plug-in's.
        boolean pending = assigned.containsKey(key)
                && manager.hasOffsetReset(topic, group, queueId)
                && Objects.equals(assigned.get(key), manager.queryOffset(group, topic, queueId));
        if (!pending) {
            assigned.remove(key);
        }
        return assigned.get(key);
    }

    void forget(String row, int queueId) {
        assigned.remove(ConsumerResets.key(row, queueId));
    }
}
