package io.tidemark.testkit.wire;

import io.tidemark.client.ServerAddress;
import io.tidemark.testkit.Listener;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A proxy for one node that forwards requests and responses, and injects the faults that a {@link Mischief} chooses. One
 * thread accepts, and each connection has its own thread.
 */
public final class FrameRelay implements Closeable {

    private final Listener listener;
    private final ServerAddress node;
    private final List<ServerAddress> others;
    private final Mischief mischief;
    private final Set<RelayedConnection> connections = ConcurrentHashMap.newKeySet();

    /** A relay that listens on loopback. */
    public FrameRelay(ServerAddress node, List<ServerAddress> others, Mischief mischief) {
        this.node = node;
        this.others = others;
        this.mischief = mischief;
        try {
            listener = Listener.onLoopback(0, this::relay);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Where it listens. */
    public ServerAddress address() {
        return new ServerAddress(InetAddress.getLoopbackAddress().getHostAddress(), listener.port());
    }

    @Override
    public void close() throws IOException {
        listener.close();
        connections.forEach(RelayedConnection::close);
    }

    private void relay(Socket client) {
        RelayedConnection connection = new RelayedConnection(client, node, others, mischief);
        connections.add(connection);
        Runnable work = () -> {
            connection.relay();
            connections.remove(connection);
        };
        Thread thread = new Thread(work, "relayed-to-" + node);
        thread.setDaemon(true);
        thread.start();
    }
}
