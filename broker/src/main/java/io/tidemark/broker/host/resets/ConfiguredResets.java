package io.tidemark.broker.host.resets;

import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.PluginLog;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.BrokerConfig;

/** Resets in the way that {@code useServerSideResetOffset} selects, which {@code mqadmin updateBrokerConfig} can change. */
public final class ConfiguredResets implements ConsumerResets {
    private final BrokerConfig config;
    private final ConsumerResets serverSide;
    private final ConsumerResets clientSide;
    /** The pending resets that were made on the server side, with their offsets. */
    private final Map<List<Object>, Long> onServerSide = new ConcurrentHashMap<>();

    private volatile BiConsumer<String, Map<Integer, Long>> listener = (row, offsets) -> {};

    public ConfiguredResets(BrokerController controller, PluginLog logger) {
        this.config = controller.getBrokerConfig();
        this.clientSide = new ClientSideResets(controller, logger);
        this.serverSide = Symbol.SERVER_SIDE_RESETS.exists() ? new ServerSideResets(controller) : clientSide;
    }

    /** Sets the listener that receives the arguments of each {@link #redirect}. */
    public void onRedirect(BiConsumer<String, Map<Integer, Long>> listener) {
        this.listener = listener;
    }

    public boolean usesServerSide() {
        return Symbol.SERVER_SIDE_RESETS.isTrue(config);
    }

    @Override
    public void redirect(String row, Map<Integer, Long> offsets) {
        listener.accept(row, offsets);
        offsets.keySet().forEach(queueId -> cancel(row, queueId));
        if (usesServerSide()) {
            offsets.forEach((queueId, offset) -> onServerSide.put(ConsumerResets.key(row, queueId), offset));
            serverSide.redirect(row, offsets);
        } else {
            clientSide.redirect(row, offsets);
        }
    }

    /** Pulls ignore a server-side reset once the setting is off, so a pending one is then sent to the clients. */
    @Override
    public boolean isPending(String row, int queueId) {
        Long offset = onServerSide.get(ConsumerResets.key(row, queueId));
        if (offset == null) {
            return clientSide.isPending(row, queueId);
        }
        if (!serverSide.isPending(row, queueId)) {
            onServerSide.remove(ConsumerResets.key(row, queueId));
            return false;
        }
        if (!usesServerSide()) {
            redirect(row, Collections.singletonMap(queueId, offset));
        }
        return true;
    }

    @Override
    public void cancel(String row, int queueId) {
        onServerSide.remove(ConsumerResets.key(row, queueId));
        serverSide.cancel(row, queueId);
        clientSide.cancel(row, queueId);
    }

    @Override
    public void beforeQuery(BrokerOffsets table, String row, int queueId) {
        clientSide.beforeQuery(table, row, queueId);
    }

    @Override
    public void afterSynchronousCommit(String row, int queueId) {
        clientSide.afterSynchronousCommit(row, queueId);
    }
}
