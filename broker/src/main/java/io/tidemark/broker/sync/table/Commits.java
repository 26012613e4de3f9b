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
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Hands the commits that arrive as request 15 from the broker's threads to the plug-in's thread. Thread-safe. */
public final class Commits {
    /** How long a commit waits to become durable. A client that times out, after 3 s or more, closes its connection. */
    public static final long TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(2_500);

    private static final int WAITING_MAX = 65_536;

    /** The queue ids of the commits that have not been taken yet, by row name. */
    private final Map<String, Set<Integer>> positions = new HashMap<>();

    /** The commits that may still need a response, oldest first. */
    private final Deque<Waiter> waiting = new ArrayDeque<>();

    /** The last commits of {@link #waiting}, which have not been taken yet. */
    private final Deque<Waiter> untaken = new ArrayDeque<>();

    /** A commit whose sender waits for a response. Only the first result counts. */
    public static final class Waiter {
        public final String row;
        public final int queueId;
        private final long deadlineNanos;
        private final CommitListener listener;
        private final AtomicBoolean done = new AtomicBoolean();

        private Waiter(String row, int queueId, long deadlineNanos, CommitListener listener) {
            this.row = row;
            this.queueId = queueId;
            this.deadlineNanos = deadlineNanos;
            this.listener = listener;
        }

        public void succeed() {
            if (done.compareAndSet(false, true)) {
                listener.durable();
            }
        }

        public void skip() {
            if (done.compareAndSet(false, true)) {
                listener.notStorable();
            }
        }

        public void fail(String reason) {
            if (done.compareAndSet(false, true)) {
                listener.notDurable(reason);
            }
        }
    }

    /** The commits that arrived between two calls of {@link #take}. */
    public static final class Taken {
        public final Map<String, Set<Integer>> positions;
        public final List<Waiter> waiters;

        private Taken(Map<String, Set<Integer>> positions, List<Waiter> waiters) {
            this.positions = positions;
            this.waiters = waiters;
        }
    }

    /** Adds a commit that is already in the broker's table. A oneway commit has no listener. */
    public void add(String row, int queueId, @Nullable CommitListener listener, long nowNanos) {
        synchronized (this) {
            positions.computeIfAbsent(row, name -> new HashSet<>()).add(queueId);
            if (listener == null) {
                return;
            }
            if (waiting.size() < WAITING_MAX) {
                Waiter waiter = new Waiter(row, queueId, nowNanos + TIMEOUT_NANOS, listener);
                waiting.add(waiter);
                untaken.add(waiter);
                return;
            }
        }
        listener.notDurable("too many commits are waiting for Tidemark");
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
        List<Waiter> ended = new ArrayList<>();
        synchronized (this) {
            for (Waiter oldest = waiting.peek();
                    oldest != null && (oldest.done.get() || nowNanos - oldest.deadlineNanos >= 0);
                    oldest = waiting.peek()) {
                ended.add(waiting.remove());
                if (untaken.size() > waiting.size()) {
                    untaken.remove();
                }
            }
        }
        ended.forEach(waiter -> waiter.fail("timed out waiting for Tidemark"));
    }
}
