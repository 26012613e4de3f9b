package io.tidemark.broker.host.replication;

import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.replica.Replication;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The connections of RocketMQ's HA service, with or without a controller. */
public final class HaReplication implements Replication {
    /** RocketMQ takes any eight bytes for a slave's offset. The text that a port scanner sends gives at least this. */
    private static final long IMPLAUSIBLE_OFFSET = 1L << 56;

    private final Object service;

    public HaReplication(Object service) {
        this.service = service;
    }

    @Override
    public String link() {
        Socket socket = toMaster();
        return socket == null ? "" : name(socket.getLocalAddress(), socket.getLocalPort());
    }

    @Override
    public Map<String, Long> peers() {
        Map<String, Long> peers = new LinkedHashMap<>();
        Socket master = toMaster();
        if (master != null) {
            peers.put(name(master.getInetAddress(), master.getPort()), 0L);
        }
        for (Object connection : connections()) {
            Socket slave = socket(Symbol.SLAVE_SOCKET.call(connection));
            long acknowledged = (Long) Symbol.SLAVE_END.get(connection);
            // A health check of the port never acknowledges an offset.
            if (slave != null && acknowledged >= 0 && acknowledged < IMPLAUSIBLE_OFFSET) {
                Object reader = Symbol.SLAVE_READER.get(connection);
                peers.put(name(slave.getInetAddress(), slave.getPort()), (Long) Symbol.SLAVE_HEARD.get(reader));
            }
        }
        return peers;
    }

    /**
     * Returns the highest log position that a connected slave has acknowledged, or -1.
     *
     * @param startMax leaves out the slaves whose logs were longer than this when they connected
     */
    public long acknowledgedEnd(long startMax) {
        long end = -1;
        for (Object connection : connections()) {
            long start = (Long) Symbol.SLAVE_START.get(connection);
            long acknowledged = (Long) Symbol.SLAVE_END.get(connection);
            if (start >= 0 && start <= startMax && acknowledged < IMPLAUSIBLE_OFFSET) {
                end = Math.max(end, acknowledged);
            }
        }
        return end;
    }

    /** Returns the log position at which the newest epoch begins, or null without one. Needs a controller. */
    @Nullable
    public Long epochStart() {
        List<?> epochs = (List<?>) Symbol.EPOCHS.get(service);
        return epochs.isEmpty() ? null : (Long) Symbol.EPOCH_START.get(epochs.get(epochs.size() - 1));
    }

    private Object[] connections() {
        List<?> connections = (List<?>) Symbol.SLAVES.get(service);
        synchronized (connections) {
            return connections.toArray();
        }
    }

    private @Nullable Socket toMaster() {
        return socket(Symbol.MASTER_SOCKET.call(Symbol.HA_CLIENT.call(service)));
    }

    private static @Nullable Socket socket(@Nullable Object field) {
        SocketChannel channel = (SocketChannel) field;
        return channel != null && channel.isOpen() && channel.isConnected() ? channel.socket() : null;
    }

    private static String name(InetAddress host, int port) {
        return host.getHostAddress() + ":" + port;
    }
}
