package io.tidemark.broker.host.resets;

import io.netty.channel.Channel;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.sync.table.RowNames;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.jspecify.annotations.Nullable;

/** Moves running consumers in the way that {@code useServerSideResetOffset} selects, which {@code mqadmin updateBrokerConfig} can change. Thread-safe. */
public final class ConsumerResets {
    public final LoadedResets loaded = new LoadedResets(System::nanoTime);

    private final BrokerController controller;
    private final ConsumerOffsetManager manager;
    private final ClientSideResets clientSide;

    private volatile BiConsumer<String, Map<Integer, Long>> listener = (row, offsets) -> {};

    /** The offsets of the plug-in's server-side resets, by row name and queue id. */
    private final Map<List<Object>, Long> assigned = new ConcurrentHashMap<>();

    public ConsumerResets(BrokerController controller, PluginLog logger) {
        this.controller = controller;
        this.clientSide = new ClientSideResets(controller, logger, System::nanoTime);
        this.manager = controller.getConsumerOffsetManager();
    }

    /** Returns a map key for a position. */
    public static List<Object> key(String row, int queueId) {
        return Arrays.asList(row, queueId);
    }

    /** Sets the listener that learns of each reset, whether it was made in Tidemark or at the broker. */
    public void onReset(BiConsumer<String, Map<Integer, Long>> listener) {
        this.listener = listener;
    }

    public void announce(String row, Map<Integer, Long> offsets) {
        offsets.keySet().forEach(queueId -> loaded.remove(row, queueId));
        listener.accept(row, offsets);
    }

    public boolean usesServerSide() {
        return Symbol.SERVER_SIDE_RESETS.isTrue(controller.getBrokerConfig());
    }

    /** Redirects the consumers of a row's queues, whose new offsets are already in the broker's table. */
    public void redirect(String row, Map<Integer, Long> offsets, boolean isLoad) {
        announce(row, offsets);
        offsets.keySet().forEach(queueId -> cancel(row, queueId));
        if (isLoad) {
            offsets.keySet().forEach(queueId -> loaded.add(row, queueId));
        }
        if (usesServerSide()) {
            assign(row, offsets);
        } else {
            clientSide.redirect(row, offsets, isLoad);
        }
    }

    /** Pulls ignore a server-side reset once the setting is off, so a pending one is then sent to the clients. */
    public boolean isPending(String row, int queueId) {
        Long offset = assignedOffset(row, queueId);
        if (offset != null && !usesServerSide()) {
            redirect(row, Collections.singletonMap(queueId, offset), /* isLoad= */ false);
        }
        return offset != null || clientSide.isPending(row, queueId);
    }

    public void cancel(String row, int queueId) {
        assigned.remove(key(row, queueId));
        loaded.remove(row, queueId);
        // This also erases the reset in the broker.
        clientSide.cancel(row, queueId);
    }

    public void beforeQuery(BrokerOffsets table, String row, int queueId) {
        clientSide.beforeQuery(table, row, queueId);
    }

    /** Whether a client-side reset still waits for a consumer's query, as one does that was sent late. */
    public boolean awaitsQuery(String row, int queueId) {
        return clientSide.awaitsQuery(row, queueId);
    }

    /** Records that a connection has pulled or committed a queue. */
    public void requested(String row, int queueId, Channel channel) {
        clientSide.requested(row, queueId, channel);
    }

    public void afterSynchronousCommit(String row, int queueId) {
        clientSide.afterSynchronousCommit(row, queueId);
    }

    /** The broker redirects the next pull or POP of each queue. */
    private void assign(String row, Map<Integer, Long> offsets) {
        String topic = RowNames.topic(row);
        String group = RowNames.group(row);
        if (Symbol.LOCAL_POP_RECORDS.isTrue(controller.getBrokerConfig())) {
            Symbol.CLEAR_PULL_OFFSETS.call(manager, group, topic);
        }

        offsets.forEach((queueId, offset) -> {
            assigned.put(key(row, queueId), offset);
            manager.assignResetOffset(topic, group, queueId, offset);
            controller.getPopInflightMessageCounter().clearInFlightMessageNum(topic, group, queueId);
            // A long poll on an idle queue would otherwise notice the reset only when it times out.
            controller.getPullRequestHoldService().notifyMessageArriving(topic, queueId, Long.MAX_VALUE);
            Symbol.WAKE_POP.call(controller.getPopMessageProcessor(), topic, group, queueId);
        });
    }

    /** Returns the offset that no consumer has picked up yet, or null. */
    private @Nullable Long assignedOffset(String row, int queueId) {
        String topic = RowNames.topic(row);
        String group = RowNames.group(row);
        List<Object> key = key(row, queueId);
        // A different offset means that a later reset at the broker has replaced the plug-in's.
        boolean pending = assigned.containsKey(key)
                && manager.hasOffsetReset(topic, group, queueId)
                && Objects.equals(assigned.get(key), manager.queryOffset(group, topic, queueId));
        if (!pending) {
            assigned.remove(key);
        }
        return assigned.get(key);
    }
}
