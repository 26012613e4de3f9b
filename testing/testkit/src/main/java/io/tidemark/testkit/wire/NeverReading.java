package io.tidemark.testkit.wire;

import static org.awaitility.Awaitility.await;

import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients that repeat a request for as long as the node accepts data, and never read a response. A separate thread sends. A
 * client that the node disconnects does not reconnect.
 */
public final class NeverReading implements AutoCloseable {

    /** A small local receive buffer, so that most pending data waits in the node. */
    private static final int RECEIVE_BUFFER_BYTES = 1 << 16;

    /** A node that has accepted no data for this long has stopped reading. */
    private static final Duration STALLED = Duration.ofSeconds(1);

    private final ByteBuffer frame;
    private final List<Client> clients = new ArrayList<>();
    private final Thread thread = new Thread(this::run, "never-reading");
    private volatile boolean closed;

    /** Written only by the sending thread. */
    private final AtomicLong bytesTaken = new AtomicLong();

    /** One connection, and how far its present frame is sent. */
    private record Client(SocketChannel connection, ByteBuffer pending) {}

    public NeverReading(ClusterNode node, int count, byte[] frame) throws IOException {
        this.frame = ByteBuffer.wrap(frame);
        for (int i = 0; i < count; i++) {
            SocketChannel connection = SocketChannel.open();
            connection.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER_BYTES);
            connection.connect(
                    new InetSocketAddress(node.address().host(), node.address().port()));
            connection.configureBlocking(false);
            clients.add(new Client(connection, this.frame.duplicate()));
        }
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns the number of bytes that the node and its kernel have accepted from all clients. */
    public long bytesTaken() {
        return bytesTaken.get();
    }

    /** Waits until the node has stopped reading from all clients. */
    public void awaitStalled() {
        long[] before = {-1};
        await("clients that never read are not read either")
                .atMost(ClusterNode.PATIENCE)
                .pollInterval(STALLED)
                .until(() -> {
                    boolean stalled = before[0] == bytesTaken.get();
                    before[0] = bytesTaken.get();
                    return stalled;
                });
    }

    private void run() {
        try {
            while (!closed) {
                clients.removeIf(client -> !send(client));
                Thread.sleep(10);
            }
        } catch (InterruptedException e) {
            // closed
        }
    }

    /** Sends as much as possible. Returns false if the node has closed the connection. */
    private boolean send(Client client) {
        try {
            long sent = client.connection().write(client.pending());
            while (sent > 0) {
                bytesTaken.addAndGet(sent);
                if (!client.pending().hasRemaining()) {
                    client.pending().rewind();
                }
                sent = client.connection().write(client.pending());
            }
            return true;
        } catch (IOException e) {
            close(client);
            return false;
        }
    }

    private static void close(Client client) {
        try {
            client.connection().close();
        } catch (IOException e) {
            throw new IllegalStateException("a socket could not be closed", e);
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        clients.forEach(NeverReading::close);
    }
}
