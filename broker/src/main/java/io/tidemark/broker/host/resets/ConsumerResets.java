package io.tidemark.broker.host.resets;

import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.PluginLog;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.BrokerConfig;

/** Moves running consumers in the way that {@code useServerSideResetOffset} selects, which {@code mqadmin updateBrokerConfig} can change. Thread-safe. */
public final class ConsumerResets {
    private final BrokerConfig config;
    private final ServerSideResets serverSide;
    private final ClientSideResets clientSide;

    private volatile BiConsumer<String, Map<Integer, Long>> listener = (row, offsets) -> {};

    public ConsumerResets(BrokerController controller, PluginLog logger) {
        this.config = controller.getBrokerConfig();
        this.clientSide = new ClientSideResets(controller, logger);
        this.serverSide = new ServerSideResets(controller);
    }

    /** Returns a map key for a position. */
    public static List<Object> key(String row, int queueId) {
        return Arrays.asList(row, queueId);
    }

    /** Sets the listener that receives the arguments of each {@link #redirect}. */
    public void onRedirect(BiConsumer<String, Map<Integer, Long>> listener) {
        this.listener = listener;
    }

    public boolean usesServerSide() {
        return Symbol.SERVER_SIDE_RESETS.isTrue(config);
    }

    /** Redirects the consumers of a row's queues, whose new offsets are already in the broker's table. */
    public void redirect(String row, Map<Integer, Long> offsets) {
        listener.accept(row, offsets);
        offsets.keySet().forEach(queueId -> cancel(row, queueId));
        if (usesServerSide()) {
            serverSide.redirect(row, offsets);
        } else {
            clientSide.redirect(row, offsets);
        }
    }

    /** Pulls ignore a server-side reset once the setting is off, so a pending one is then sent to the clients. */
    public boolean isPending(String row, int queueId) {
        Long offset = serverSide.pendingOffset(row, queueId);
        if (offset != null && !usesServerSide()) {
            redirect(row, Collections.singletonMap(queueId, offset));
        }
        return offset != null || clientSide.isPending(row, queueId);
    }

    public void cancel(String row, int queueId) {
        serverSide.forget(row, queueId);
        // This also erases the reset in the broker.
        clientSide.cancel(row, queueId);
    }

    public void beforeQuery(BrokerOffsets table, String row, int queueId) {
        clientSide.beforeQuery(table, row, queueId);
    }

    public void afterSynchronousCommit(String row, int queueId) {
        clientSide.afterSynchronousCommit(row, queueId);
    }
}
