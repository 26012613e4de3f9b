package io.tidemark.server.limit;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the resource usage of each client, keyed by address or by account. Thread-safe. Connecting and disconnecting
 * take a lock; commits to existing positions do not.
 */
final class ClientShares {

    /** Above this many entries, a client is evicted as it disconnects, so that many addresses cannot fill the heap. */
    private static final int REMEMBERED_MAX = 100_000;

    private final LongSupplier nanoClock;

    /** Guarded by this. */
    private final Map<String, Share> shares = new HashMap<>();

    /** The usage of one client. */
    static final class Share {

        private final String client;
        private final CommitRate commits;
        private final CreatedPositions created = new CreatedPositions();

        /** Guarded by the {@link ClientShares}. */
        private int connections;

        private Share(String client, CommitRate commits) {
            this.client = client;
            this.commits = commits;
        }

        String client() {
            return client;
        }

        CommitRate commits() {
            return commits;
        }

        CreatedPositions created() {
            return created;
        }
    }

    ClientShares(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Counts a new connection and returns the client's share, or null if it already has {@code connectionsMax}. */
    synchronized @Nullable Share connect(String client, int connectionsMax) {
        Share share =
                shares.computeIfAbsent(client, unused -> new Share(client, new CommitRate(nanoClock.getAsLong())));
        if (share.connections >= connectionsMax) {
            return null;
        }
        share.connections++;
        return share;
    }

    /**
     * Counts a closed connection. The share is kept until {@link #tidy} evicts it, so that a client cannot reset its
     * rate limit by reconnecting.
     */
    synchronized void disconnect(Share share) {
        share.connections--;
        if (share.connections == 0 && shares.size() > REMEMBERED_MAX) {
            shares.remove(share.client);
        }
    }

    /** Evicts clients that have no connection, a full token bucket and no new positions in the current hour. */
    synchronized void tidy() {
        long now = nanoClock.getAsLong();
        shares.values()
                .removeIf(share -> share.connections == 0 && share.commits.isFull(now) && share.created.isEmpty(now));
    }

    /** Returns the number of tracked clients. */
    synchronized int size() {
        return shares.size();
    }
}
