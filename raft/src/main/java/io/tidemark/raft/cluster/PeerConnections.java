package io.tidemark.raft.cluster;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.thread.Threads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node connected to the other members, also to those that it asks nothing while it follows, on a thread of its
 * own. Before JRaft asks a peer for its vote it connects to it, waits for the answer to a ping and holds its lock
 * meanwhile; a follower that has no connection to a leader that fell silent would wait for that one first.
 *
 * <p>Those that are connected are asked how they are, at least as often as a connect to one whose host is off takes: several of those
 * must not make the others look silent.
 */
public final class PeerConnections implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeerConnections.class);

    private final Peers peers;
    private final Duration interval;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread = Threads.create("tidemark-peer-connections", this::run);

    /** The other members, and this node's way to them. */
    interface Peers {

        /** Looks after the certificates that connections are opened with. */
        void refreshTls();

        /** Where they are at present. */
        List<Endpoint> addresses();

        boolean isConnected(Endpoint peer);

        /** Opens a connection; may block for a while. */
        void connect(Endpoint peer);

        /** Asks one that is connected how it is, and does not wait. */
        void ask(Endpoint peer);
    }

    /**
     * Connections that are looked after from {@link #start} on.
     *
     * @param interval how long to wait before looking again
     */
    public PeerConnections(Peers peers, Duration interval) {
        this.peers = peers;
        this.interval = interval;
    }

    public void start() {
        thread.start();
    }

    private void run() {
        try {
            do {
                connectAll();
            } while (!closed.await(interval.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            LOG.warn("interrupted, peers are connected to when they are first asked from now on");
        }
    }

    private void connectAll() {
        try {
            peers.refreshTls();
            List<Endpoint> addresses = peers.addresses();
            askConnected(addresses);
            for (Endpoint peer : addresses) {
                if (closed.getCount() == 0) {
                    return;
                }
                if (!peers.isConnected(peer)) {
                    peers.connect(peer);
                    askConnected(addresses);
                }
            }
        } catch (RuntimeException e) {
            LOG.error("the connections to the other members could not be looked after, they will be again", e);
        }
    }

    private void askConnected(List<Endpoint> addresses) {
        addresses.stream().filter(peers::isConnected).forEach(peers::ask);
    }

    /** Connects to nobody any more; waits for the connect that is under way, which takes a few seconds at most. */
    @Override
    public void close() {
        closed.countDown();
        Threads.joinUninterruptibly(thread);
    }
}
