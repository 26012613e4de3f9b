package io.tidemark.broker.sync.table;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.jspecify.annotations.Nullable;

/** Hands the commits that arrive as request 15 from the broker's threads to the plug-in's thread. Thread-safe. */
public final class Commits {
    /** How long a commit waits to become durable. A client that times out, after 3 s or more, closes its connection. */
    public static final long TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(2_500);

    private static final int WAITING_MAX = 65_536;
    private static final int BUCKETS = 1_024;

    /** The queue ids of the commits that have not been taken yet, by row name. */
    private final Map<String, Set<Integer>> positions = new HashMap<>();

    /** The commits that may still need a response, oldest first. */
    private final Deque<WaitingCommit> waiting = new ArrayDeque<>();

    /** The last commits of {@link #waiting}, which have not been taken yet. */
    private final Deque<WaitingCommit> untaken = new ArrayDeque<>();

    /** Counts the calls of {@link #overrule}, by the hash of the row's name. */
    private final AtomicIntegerArray overrulings = new AtomicIntegerArray(BUCKETS);

    /** The commits that arrived between two calls of {@link #take}. */
    public static final class Taken {
        public final Map<String, Set<Integer>> positions;
        public final List<WaitingCommit> waiters;

        private Taken(Map<String, Set<Integer>> positions, List<WaitingCommit> waiters) {
            this.positions = positions;
            this.waiters = waiters;
        }
    }

    /** Begins a synchronous commit. Must be called before the commit is compared with the resets, and enters the broker's table. */
    public WaitingCommit begin(String row, int queueId, long offset, DurabilityListener listener, long nowNanos) {
        int bucket = bucket(row);
        int before = overrulings.get(bucket);
        return new WaitingCommit(
                row, queueId, offset, nowNanos + TIMEOUT_NANOS, () -> overrulings.get(bucket) != before, listener);
    }

    /** Reports that something other than a commit to this broker has changed a row. Must precede the decisions that could see the change. */
    public void overrule(String row) {
        overrulings.incrementAndGet(bucket(row));
    }

    /** Does {@link #overrule} for all rows. */
    public void overruleAll() {
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            overrulings.incrementAndGet(bucket);
        }
    }

    private static int bucket(String row) {
        return Math.floorMod(row.hashCode(), BUCKETS);
    }

    /**
     * Adds a commit that is already in the broker's table.
     *
     * @param waiter null for a oneway commit
     */
    public void add(String row, int queueId, @Nullable WaitingCommit waiter) {
        synchronized (this) {
            positions.computeIfAbsent(row, name -> new HashSet<>()).add(queueId);
            if (waiter == null) {
                return;
            }
            if (waiting.size() < WAITING_MAX) {
                waiting.add(waiter);
                untaken.add(waiter);
                return;
            }
        }
        waiter.fail("too many commits are waiting for Tidemark; commit again later");
    }

    /** Whether the sender of a commit that has not been taken yet waits for a response. */
    public synchronized boolean isAwaited() {
        return !untaken.isEmpty();
    }

    public synchronized Taken take() {
        Taken taken = new Taken(new HashMap<>(positions), new ArrayList<>(untaken));
        positions.clear();
        untaken.clear();
        return taken;
    }

    /** Fails the commits that have waited too long. */
    public void expire(long nowNanos) {
        List<WaitingCommit> ended = new ArrayList<>();
        synchronized (this) {
            for (WaitingCommit oldest = waiting.peek();
                    oldest != null && (oldest.isDone() || nowNanos - oldest.deadlineNanos >= 0);
                    oldest = waiting.peek()) {
                ended.add(waiting.remove());
                if (untaken.size() > waiting.size()) {
                    untaken.remove();
                }
            }
        }
        ended.forEach(
                waiter -> waiter.fail("timed out waiting for Tidemark, which may still store it; commit again later"));
    }
}
