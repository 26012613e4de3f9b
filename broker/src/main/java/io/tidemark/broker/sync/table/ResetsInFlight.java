package io.tidemark.broker.sync.table;

import io.tidemark.broker.wire.AdminCommand;
import io.tidemark.broker.wire.Row;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The resets of admin tools that consumers have not confirmed yet. Thread-safe; only {@link #awaitCommit} blocks.
 *
 * <p>A running consumer confirms a reset by committing the new offset. After a client-side reset, only that commit moves the
 * broker's offset. A server-side reset moves the offset at once, but the consumer's next pull still commits the old one. Neither
 * move is a consumer's rewind.
 */
public final class ResetsInFlight {
    /** The Java client commits after 10 s, and the C++ client after 2 minutes. */
    private static final long CLIENT_SIDE_NANOS = TimeUnit.MINUTES.toNanos(3);

    /** A pull can wait for 30 s, and a 4.9 client takes another 10 s. */
    private static final long SERVER_SIDE_NANOS = TimeUnit.SECONDS.toNanos(40);

    /** Well within 3 s, the shortest timeout that a client has for a query. */
    private static final long QUERY_WAIT_MILLIS = 500;

    private static final int POSITIONS_MAX = 65_536;

    private final LongSupplier nanoClock;

    /** The resets by row name and queue id. The row that was reset first comes first. */
    private final Map<String, Map<Integer, Reset>> rows = new LinkedHashMap<>();

    /** The number of resets. Volatile, so that commits take no lock while there are none. */
    private volatile int positions;

    private static final class Reset {
        final AdminCommand command;
        final boolean serverSide;
        final long from;
        final long to;
        final long deadlineNanos;

        /** Opens when queries need not wait for the commit any more. */
        final CountDownLatch queries = new CountDownLatch(1);

        Reset(AdminCommand command, boolean serverSide, long from, long to, long nowNanos) {
            this.command = command;
            this.serverSide = serverSide;
            this.from = from;
            this.to = to;
            this.deadlineNanos = nowNanos + (serverSide ? SERVER_SIDE_NANOS : CLIENT_SIDE_NANOS);
        }
    }

    public ResetsInFlight(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Adds a reset of some positions of a row. It replaces their earlier resets. */
    public synchronized void add(
            AdminCommand command, String row, boolean serverSide, Map<Integer, Long> before, Map<Integer, Long> after) {
        Map<Integer, Reset> resets = rows.computeIfAbsent(row, name -> new HashMap<>());
        long now = nanoClock.getAsLong();
        int count = positions - resets.size();
        after.forEach((queueId, to) ->
                resets.put(queueId, new Reset(command, serverSide, before.getOrDefault(queueId, to), to, now)));
        count += resets.size();
        for (Iterator<Map<Integer, Reset>> oldest = rows.values().iterator(); count > POSITIONS_MAX; oldest.remove()) {
            count -= oldest.next().size();
        }
        positions = count;
    }

    /** Returns the command whose reset a consumer's commit carries out, or null if it is an ordinary commit. */
    public @Nullable AdminCommand commandOf(String row, int queueId, long before, long after) {
        Reset reset = confirmedBy(row, queueId, after);
        return reset != null && (!reset.serverSide || after < before) ? reset.command : null;
    }

    /** Reports a commit that the broker has stored. */
    public void committed(String row, int queueId, long offset) {
        if (confirmedBy(row, queueId, offset) != null) {
            remove(row, queueId);
        }
    }

    /**
     * Makes a consumer's query wait for the commit that carries out a client-side reset. The consumer sends that commit oneway
     * and queries at once, and the broker handles the two on different threads. A query that came first would return the old
     * offset, and the consumer would undo the reset.
     *
     * <p>The commit may never come. After one timeout, no query waits for the row's present resets.
     */
    public void awaitCommit(String row, int queueId) throws InterruptedException {
        Reset reset = find(row, queueId);
        if (reset != null && !reset.serverSide && !reset.queries.await(QUERY_WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
            synchronized (this) {
                rows.getOrDefault(row, Collections.emptyMap()).values().forEach(other -> other.queries.countDown());
            }
        }
    }

    private @Nullable Reset confirmedBy(String row, int queueId, long offset) {
        Reset reset = find(row, queueId);
        return reset != null && reset.to == offset ? reset : null;
    }

    private @Nullable Reset find(String row, int queueId) {
        if (positions == 0) {
            return null;
        }
        synchronized (this) {
            Reset reset = rows.getOrDefault(row, Collections.emptyMap()).get(queueId);
            return reset != null && nanoClock.getAsLong() - reset.deadlineNanos < 0 ? reset : null;
        }
    }

    /** Forgets the reset of a position that has been set again. */
    public synchronized void remove(String row, int queueId) {
        Map<Integer, Reset> resets = rows.get(row);
        Reset removed = resets == null ? null : resets.remove(queueId);
        if (resets != null && removed != null) {
            removed.queries.countDown();
            positions--;
            if (resets.isEmpty()) {
                rows.remove(row);
            }
        }
    }

    /** Forgets the resets of a row that has been replaced or deleted. */
    public synchronized void remove(String row) {
        Map<Integer, Reset> removed = rows.remove(row);
        positions -= removed == null ? 0 : removed.size();
    }

    /** Forgets the resets that a change made in Tidemark has overruled. */
    public void overrule(Row later) {
        if (later.replace()) {
            remove(later.key());
        } else {
            Rows.positions(later).keySet().forEach(queueId -> remove(later.key(), queueId));
        }
    }

    public synchronized void clear() {
        rows.clear();
        positions = 0;
    }

    /** Forgets the resets that no consumer has confirmed in time. */
    public synchronized void expire() {
        long now = nanoClock.getAsLong();
        rows.values().forEach(resets -> resets.values().removeIf(reset -> now - reset.deadlineNanos >= 0));
        rows.values().removeIf(Map::isEmpty);
        positions = rows.values().stream().mapToInt(Map::size).sum();
    }

    /**
     * Copies a row of the broker, in which the old offset that a consumer has committed after a server-side skip is replaced
     * with the skip's. The row is read under the lock, so that the consumer's confirmation cannot come in between.
     */
    SortedMap<Integer, Long> read(String row, @Nullable Map<Integer, Long> live) {
        if (positions == 0) {
            return Rows.valid(live);
        }
        synchronized (this) {
            SortedMap<Integer, Long> offsets = Rows.valid(live);
            Map<Integer, Reset> resets = rows.get(row);
            if (resets != null) {
                offsets.replaceAll((queueId, offset) -> {
                    Reset reset = resets.get(queueId);
                    return reset != null && reset.serverSide && offset >= reset.from
                            ? Math.max(offset, reset.to)
                            : offset;
                });
            }
            return offsets;
        }
    }
}
