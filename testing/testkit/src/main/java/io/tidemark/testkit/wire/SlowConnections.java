package io.tidemark.testkit.wire;

import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RemotingFrameCodec;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Connections that send one byte of a valid frame per second, and repeat the frame until the node disconnects them. A
 * separate thread sends. The thread that created this object opens and closes them.
 */
public final class SlowConnections implements AutoCloseable {

    private final byte[] frame;
    private final Thread thread = new Thread(this::run, "slow-connections");

    /** Guarded by this. */
    private final List<SocketChannel> open = new ArrayList<>();

    private int cutOff;
    private long bytesSent;
    private boolean closed;

    /** @param request so long that the node's timeout for slow frames ends before it is complete */
    public SlowConnections(RemotingCommand request) {
        this.frame = RemotingFrameCodec.encode(request);
        thread.setDaemon(true);
        thread.start();
    }

    /** Opens {@code count} more connections, spread over these nodes. */
    public void open(List<ClusterNode> nodes, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            ClusterNode node = nodes.get(i % nodes.size());
            SocketChannel connection = SocketChannel.open(
                    new InetSocketAddress(node.address().host(), node.address().port()));
            connection.configureBlocking(false);
            synchronized (this) {
                open.add(connection);
            }
        }
    }

    /** Waits until the nodes have closed all connections, or the timeout ends. */
    public synchronized void awaitCutOff(Duration atMost) throws InterruptedException {
        long until = System.nanoTime() + atMost.toNanos();
        while (!open.isEmpty() && System.nanoTime() < until) {
            wait(100);
        }
    }

    /** Returns the number of connections that the nodes have closed. */
    public synchronized int cutOff() {
        return cutOff;
    }

    /** How many are open. */
    public synchronized int open() {
        return open.size();
    }

    /** How many bytes were sent over all of them. */
    public synchronized long bytesSent() {
        return bytesSent;
    }

    private void run() {
        try {
            for (int round = 0; send(round); round++) {
                Thread.sleep(1_000);
            }
        } catch (InterruptedException e) {
            // closed
        }
    }

    private synchronized boolean send(int round) {
        ByteBuffer next = ByteBuffer.wrap(frame);
        open.removeIf(connection -> {
            next.limit(round % frame.length + 1).position(round % frame.length);
            try {
                bytesSent += connection.write(next);
                if (connection.read(ByteBuffer.allocate(1_024)) >= 0) {
                    return false;
                }
            } catch (IOException e) {
                // a reset by the node also counts as a disconnection
            }
            cutOff++;
            close(connection);
            return true;
        });
        notifyAll();
        return !closed;
    }

    private static void close(SocketChannel connection) {
        try {
            connection.close();
        } catch (IOException e) {
            throw new IllegalStateException("a socket could not be closed", e);
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            open.forEach(SlowConnections::close);
            open.clear();
        }
        thread.interrupt();
    }
}
