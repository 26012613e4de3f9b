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
 * Keeps a node connected to all other members, even as a follower that sends them nothing. Runs on its own thread.
 * Before JRaft requests a vote, it connects to the peer and waits for a ping while it holds its lock. Without an open
 * connection, a candidate would first block on connecting to the failed leader.
 *
 * <p>The thread also polls the state of connected members, and does so again after every connection attempt. Otherwise
 * slow attempts to reach hosts that are down would make the healthy members look unreachable.
 */
public final class PeerConnections implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeerConnections.class);

    private final Peers peers;
    private final Duration interval;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread = Threads.create("tidemark-peer-connections", this::run);

    /** The other members and the connections to them. */
    interface Peers {

        /** Reloads the TLS certificates if they have changed. */
        void refreshTls();

        /** Returns the members' current addresses. */
        List<Endpoint> addresses();

        boolean isConnected(Endpoint peer);

        /** Opens a connection; may block for a while. */
        void connect(Endpoint peer);

        /** Requests the state of a connected member, without waiting. */
        void ask(Endpoint peer);
    }

    /**
     * Creates the task, which runs after {@link #start}.
     *
     * @param interval the delay between checks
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
            LOG.warn("interrupted; from now on, connections to other members are opened on first use");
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
            LOG.error("cannot check the connections to the other members; will retry", e);
        }
    }

    private void askConnected(List<Endpoint> addresses) {
        addresses.stream().filter(peers::isConnected).forEach(peers::ask);
    }

    /** Stops the thread. Waits for a connection attempt in progress, which takes at most a few seconds. */
    @Override
    public void close() {
        closed.countDown();
        Threads.joinUninterruptibly(thread);
    }
}
