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
 * Keeps a node connected to all other members, even as a follower that sends them nothing, and polls their state. Runs on
 * its own thread. A candidate requests votes only over open connections, so a missing one would cost an election timeout.
 */
public final class PeerConnections implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeerConnections.class);

    /** A member that has just returned may be needed for the next election, so it is tried more often than polled. */
    private static final int ATTEMPTS_PER_INTERVAL = 10;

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

        /** Starts to connect, without waiting. */
        void connect(Endpoint peer);

        /** Requests the state of a member if it is connected, without waiting. */
        void ask(Endpoint peer);
    }

    /**
     * Creates the task, which runs after {@link #start}.
     *
     * @param interval the delay between polls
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
            long pollNanos = System.nanoTime();
            long delayNanos;
            do {
                boolean poll = System.nanoTime() - pollNanos >= 0;
                if (poll) {
                    pollNanos = System.nanoTime() + interval.toNanos();
                }
                delayNanos = check(poll) ? pollNanos - System.nanoTime() : interval.toNanos() / ATTEMPTS_PER_INTERVAL;
            } while (!closed.await(delayNanos, TimeUnit.NANOSECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            LOG.warn("interrupted; from now on, connections to other members are opened on first use");
        }
    }

    /** Connects to the members that lack a connection, and returns whether there were none. */
    private boolean check(boolean poll) {
        try {
            List<Endpoint> addresses = peers.addresses();
            if (poll) {
                peers.refreshTls();
                addresses.forEach(peers::ask);
            }
            List<Endpoint> missing =
                    addresses.stream().filter(peer -> !peers.isConnected(peer)).toList();
            missing.forEach(peers::connect);
            return missing.isEmpty();
        } catch (RuntimeException e) {
            LOG.error("cannot check the connections to the other members; will retry", e);
            return true;
        }
    }

    /** Stops the thread. */
    @Override
    public void close() {
        closed.countDown();
        Threads.joinUninterruptibly(thread);
    }
}
