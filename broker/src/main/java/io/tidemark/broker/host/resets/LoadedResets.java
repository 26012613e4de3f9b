package io.tidemark.broker.host.resets;

import io.tidemark.broker.survivor.Connection;
import io.tidemark.broker.sync.table.RowNames;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the consumers that have missed a reset that a load applied. Consumers that outlive their broker reconnect one after another. The
 * first takes all queues and picks up their resets, and the others then get their queues back, at their old offsets. Thread-safe.
 */
public final class LoadedResets {
    /** A consumer registers within 30 s, and its long poll ends within another 30 s. */
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final LongSupplier clock;

    /** By row name and queue id. */
    private final Map<List<Object>, Followers> resets = new ConcurrentHashMap<>();

    private volatile long loadedNanos;

    /** Who has picked up a reset. */
    private static final class Followers {
        final Set<Connection> connections = new HashSet<>();

        /** These outlast a connection. A proxy has none, and spreads one consumer's requests over several connections. */
        final Set<String> clientIds = new HashSet<>();

        synchronized void add(Connection connection, @Nullable String clientId) {
            connections.add(connection);
            if (clientId != null) {
                clientIds.add(clientId);
            }
        }

        synchronized boolean lack(Connection connection, @Nullable String clientId) {
            if (clientIds.contains(clientId) || connections.stream().anyMatch(connection::isPairedWith)) {
                add(connection, clientId);
                return false;
            }
            return !clientIds.isEmpty();
        }
    }

    LoadedResets(LongSupplier clock) {
        this.clock = clock;
    }

    synchronized void add(String row, int queueId) {
        loadedNanos = clock.getAsLong();
        resets.put(ConsumerResets.key(row, queueId), new Followers());
    }

    void remove(String row, int queueId) {
        resets.remove(ConsumerResets.key(row, queueId));
    }

    /** Also forgets the resets once the time for reconnections is over. */
    public boolean isEmpty() {
        if (!resets.isEmpty() && isOver()) {
            synchronized (this) {
                if (isOver()) {
                    resets.clear();
                }
            }
        }
        return resets.isEmpty();
    }

    private boolean isOver() {
        return clock.getAsLong() - loadedNanos >= TIMEOUT_NANOS;
    }

    /** Records a query, or a pull from the group's offset. */
    public void pickedUp(String row, int queueId, Connection connection) {
        Followers followers = followers(row, queueId);
        if (followers != null) {
            followers.add(connection, connection.clientId(RowNames.group(row)));
        }
    }

    /** Whether a connection still has an offset from before a reset that a registered consumer has picked up. */
    public boolean hasMissed(String row, int queueId, Connection connection) {
        Followers followers = followers(row, queueId);
        return followers != null && followers.lack(connection, connection.clientId(RowNames.group(row)));
    }

    private @Nullable Followers followers(String row, int queueId) {
        return isEmpty() ? null : resets.get(ConsumerResets.key(row, queueId));
    }
}
