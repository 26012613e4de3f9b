package io.tidemark.testkit.wire;

import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.MalformedFrameException;
import io.tidemark.core.protocol.RemotingFrameCodec;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;

/**
 * Connections that commit batches as fast as they may, whatever the responses are. Each has one thread that sends and one
 * that counts responses. The thread that created this object closes it.
 */
public final class PipelinedCommits implements AutoCloseable {

    private static final int POSITIONS = 500;

    /** Takes the most bytes in the log. */
    private static final long FIRST_OFFSET = 1L << 60;

    private final WireRequests requests = new WireRequests();
    private final List<RawClient> clients = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    /** The number of responses with each code. Guarded by this. */
    private final Map<Integer, Long> responses = new TreeMap<>();

    private volatile boolean closed;

    /** Starts at once, with the connections spread over these nodes. Only the kernel's buffers limit the batches in flight. */
    public PipelinedCommits(List<ClusterNode> nodes, int connections) throws IOException {
        this(nodes, connections, Integer.MAX_VALUE);
    }

    /** As {@link #PipelinedCommits(List, int)}, with at most this many batches in flight on each connection. */
    public PipelinedCommits(List<ClusterNode> nodes, int connections, int inFlightMax) throws IOException {
        for (int i = 0; i < connections; i++) {
            RawClient client = WireRequests.connect(nodes.get(i % nodes.size()));
            clients.add(client);
            String group = "pipelined-" + i;
            Semaphore window = new Semaphore(inFlightMax);
            start(() -> send(client, group, window));
            start(() -> receive(client, window));
        }
    }

    /** Returns the number of responses with each code so far. */
    public synchronized Map<Integer, Long> responses() {
        return new TreeMap<>(responses);
    }

    /** Returns the number of responses with this code so far. */
    public synchronized long responses(int code) {
        return responses.getOrDefault(code, 0L);
    }

    private void start(Runnable work) {
        Thread thread = new Thread(work, "pipelined-commits");
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    private void send(RawClient client, String group, Semaphore window) {
        try {
            for (long offset = FIRST_OFFSET; !closed; offset++) {
                CommitOffsetsBody.Builder batch = CommitOffsetsBody.builder();
                for (int queue = 0; queue < POSITIONS; queue++) {
                    batch.add("", "overload", group, queue, offset);
                }
                window.acquireUninterruptibly();
                client.send(RemotingFrameCodec.encode(requests.request(
                        RequestCode.COMMIT_OFFSETS, batch.build().encode())));
            }
        } catch (IOException e) {
            // closed by either side; the counts show how far it got
        }
    }

    private void receive(RawClient client, Semaphore window) {
        try {
            while (!closed) {
                int code = client.receive().code();
                window.release();
                synchronized (this) {
                    responses.merge(code, 1L, Long::sum);
                }
            }
        } catch (IOException e) {
            // closed, as above
        } catch (MalformedFrameException e) {
            throw new IllegalStateException("a response that is not a valid frame", e);
        } finally {
            window.release(); // lets the sender notice the end
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        for (RawClient client : clients) {
            client.close();
        }
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
