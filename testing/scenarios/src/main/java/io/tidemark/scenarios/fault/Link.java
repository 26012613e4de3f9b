package io.tidemark.scenarios.fault;

import static io.tidemark.scenarios.rocketmq.Installation.HOST;

import io.tidemark.testkit.Listener;
import io.tidemark.testkit.cluster.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** A TCP relay to a loopback port, which can delay its traffic or fall silent. Thread-safe. */
public final class Link implements AutoCloseable {

    private static final int CHUNK_BYTES_MAX = 16 << 10;
    private static final int QUEUED_CHUNKS_MAX = 1_024;

    /** Bytes in flight. No bytes stand for the end of the stream. */
    private static final class Chunk {
        final byte[] bytes;
        final long dueNanos;

        Chunk(byte[] bytes, long dueNanos) {
            this.bytes = bytes;
            this.dueNanos = dueNanos;
        }
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private final int targetPort;
    private final int port;
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final AtomicLong deliveredBytes = new AtomicLong();
    private volatile Listener listener;
    private volatile Duration delay = Duration.ZERO;

    /** Guarded by this. */
    private boolean cut;

    /** Starts to listen on a free port. */
    public Link(int targetPort) throws IOException {
        this.targetPort = targetPort;
        this.port = new FreePorts().next(HOST);
        listen();
    }

    /** Opens the port again after {@link #close}. */
    void listen() throws IOException {
        listener = Listener.onLoopback(port, this::open);
    }

    public int port() {
        return port;
    }

    public String address() {
        return HOST + ":" + port();
    }

    /** Returns the addresses of several links, separated by commas. */
    public static String addresses(List<Link> links) {
        return links.stream().map(Link::address).collect(Collectors.joining(","));
    }

    /** Returns the number of bytes that the link has delivered, in both directions. */
    public long deliveredBytes() {
        return deliveredBytes.get();
    }

    /** Delays the following bytes by this time in each direction. */
    public void delay(Duration oneWay) {
        delay = oneWay;
    }

    /** Holds back all bytes, and the closing of connections. New connections are accepted, and are silent too. */
    public synchronized void cut() {
        cut = true;
    }

    /** Ends a cut, and delivers the bytes that were held back, as TCP does after a short partition. */
    public synchronized void heal() {
        cut = false;
        notifyAll();
    }

    /** Ends a cut, closes all connections and discards their bytes, as a long partition or a reboot does. */
    public synchronized void reset() {
        connections.forEach(Connection::close);
        heal();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        reset();
    }

    private void open(Socket client) {
        Connection connection = new Connection(client);
        connections.add(connection);
        connection.fork(connection::connect);
    }

    private synchronized void awaitHealed() throws InterruptedException {
        while (cut) {
            wait();
        }
    }

    private Thread daemon(Runnable work) {
        Thread thread = new Thread(work, "link-to-" + targetPort);
        thread.setDaemon(true);
        return thread;
    }

    /** One relayed connection, with a reading and a writing thread for each direction. */
    private final class Connection {
        private final Socket client;
        private final Socket server = new Socket();
        private final ExecutorService threads = Executors.newCachedThreadPool(Link.this::daemon);

        Connection(Socket client) {
            this.client = client;
        }

        void connect() throws IOException, InterruptedException {
            awaitHealed();
            server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), targetPort));
            relay(client, server);
            relay(server, client);
        }

        synchronized void fork(Work work) {
            if (!threads.isShutdown()) {
                threads.execute(() -> {
                    try {
                        work.run();
                    } catch (IOException | InterruptedException e) {
                        // One end has gone, or the link was reset. Closing passes that on.
                        close();
                    }
                });
            }
        }

        synchronized void close() {
            connections.remove(this);
            try (client;
                    server) {
                threads.shutdownNow();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void relay(Socket from, Socket to) throws IOException {
            to.setTcpNoDelay(true);
            BlockingQueue<Chunk> inFlight = new ArrayBlockingQueue<>(QUEUED_CHUNKS_MAX);
            fork(() -> read(from, inFlight));
            fork(() -> write(inFlight, to));
        }

        private void read(Socket from, BlockingQueue<Chunk> inFlight) throws InterruptedException {
            byte[] buffer = new byte[CHUNK_BYTES_MAX];
            int count;
            do {
                try {
                    count = Math.max(0, from.getInputStream().read(buffer));
                } catch (IOException e) {
                    count = 0; // A reset must not cross a cut either.
                }
                inFlight.put(new Chunk(Arrays.copyOf(buffer, count), System.nanoTime() + delay.toNanos()));
            } while (count > 0);
        }

        private void write(BlockingQueue<Chunk> inFlight, Socket to) throws IOException, InterruptedException {
            Chunk chunk;
            do {
                chunk = inFlight.take();
                TimeUnit.NANOSECONDS.sleep(chunk.dueNanos - System.nanoTime());
                awaitHealed();
                to.getOutputStream().write(chunk.bytes);
                deliveredBytes.addAndGet(chunk.bytes.length);
            } while (chunk.bytes.length > 0);
            close();
        }
    }
}
