package io.tidemark.server.limit;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What each client has of this node, by its address or by its account. Any thread; connections come and go under a
 * lock, commits to known positions take none.
 */
final class ClientShares {

    /** How many may be remembered without a connection, lest somebody with many addresses fills the memory. */
    private static final int REMEMBERED_MAX = 100_000;

    private final LongSupplier nanoClock;

    /** Guarded by this. */
    private final Map<String, Share> shares = new HashMap<>();

    /** One client's. */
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

    /** The share of a client that has one more connection now; null when it has {@code connectionsMax} already. */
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
     * One connection has ended. Its client is remembered until {@link #tidy}, and does not commit faster by connecting
     * anew.
     */
    synchronized void disconnect(Share share) {
        share.connections--;
        if (share.connections == 0 && shares.size() > REMEMBERED_MAX) {
            shares.remove(share.client);
        }
    }

    /** Forgets clients without a connection that have committed too little of late for it to matter. */
    synchronized void tidy() {
        long now = nanoClock.getAsLong();
        shares.values()
                .removeIf(share -> share.connections == 0 && share.commits.isFull(now) && share.created.isEmpty(now));
    }

    /** How many clients are remembered. */
    synchronized int size() {
        return shares.size();
    }
}
