package io.tidemark.raft.rpc;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks the connection on which the newest leader sends its entries and heartbeats to this node. Thread-safe. */
public final class LeaderConnection {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderConnection.class);

    /** The thread on which JRaft handles the requests of the latest sender, in order. */
    private volatile Executor appends = Runnable::run;

    // Guarded by this.
    private String groupId = "";
    private @Nullable Listener listener;
    private @Nullable Link current;
    private long term;

    /** Receives the changes of the connection, one at a time. It must not block. */
    public interface Listener {

        /** Reports that a leader has sent a request on a new connection or in a new term. */
        void opened();

        /** Reports that the connection of this term's leader has closed, and that JRaft has taken all its entries. */
        void closed(long term);
    }

    /** One connection on which a leader has sent requests. */
    static final class Link {
        private volatile boolean ended;
    }

    LeaderConnection() {}

    /** Sets the listener, and the node's Raft group. The leaders of other groups are ignored. */
    public synchronized void watch(String ownGroup, Listener changes) {
        groupId = ownGroup;
        listener = changes;
    }

    /** Records the executor to which an AppendEntries request is about to be passed. */
    void dispatchedTo(Executor executor) {
        appends = executor;
    }

    /** Records an AppendEntries request, before JRaft handles it. */
    synchronized void received(String ofGroup, long ofTerm, Link link) {
        if (listener == null || !ofGroup.equals(groupId) || ofTerm < term) {
            return;
        }
        // A request may still be queued when its sender has replaced the connection.
        if (ofTerm == term && current != null && (link.equals(current) || link.ended)) {
            return;
        }
        current = link;
        term = ofTerm;
        listener.opened();
    }

    /** Records that a connection has closed. */
    void ended(Link link) {
        link.ended = true;
        try {
            appends.execute(() -> closed(link));
        } catch (RejectedExecutionException e) {
            LOG.debug("the closed connection of the leader is left to the election timer", e);
        }
    }

    private synchronized void closed(Link link) {
        if (listener != null && link.equals(current)) {
            listener.closed(term);
        }
    }
}
