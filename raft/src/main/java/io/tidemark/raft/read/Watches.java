package io.tidemark.raft.read;

import io.tidemark.raft.BrokerUpdate;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.GroupChanges;
import io.tidemark.raft.ReadListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.Watch;
import io.tidemark.raft.thread.Threads;
import io.tidemark.table.BrokerChanges;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.OffsetView;
import io.tidemark.table.TableSummary;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watches that wait for changes of a broker or a group, each known by its name. One thread parks them, reads their results and calls their
 * listeners; the state machine only schedules that work. Thread-safe.
 *
 * <p>No wake-up is lost: a watch is parked before it reads the table, and the state machine checks for parked watches
 * after it has changed the table.
 *
 * <p>Names take turns. Each has at most one check in the thread's queue, so that many watches with large results delay
 * another name by one result, and a cancellation likewise.
 */
public final class Watches implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Watches.class);

    private static final StoreFailure STOPPING =
            new StoreFailure(FailureKind.UNAVAILABLE, "the node is stopping; use another node");

    private final OffsetTable table;
    private final int parkedMax;
    private final ScheduledThreadPoolExecutor thread =
            new ScheduledThreadPoolExecutor(1, Threads.factory("tidemark-watches"));

    /** The parked watches, by name. Only the watch thread modifies the map or accesses a set. No set is empty. */
    private final Map<String, Set<Pending<?>>> parked = new ConcurrentHashMap<>();

    /** The names for which a check is scheduled. Bounds the thread's queue when changes arrive faster than checks. */
    private final Set<String> woken = ConcurrentHashMap.newKeySet();

    /**
     * The parked watches that wait for a check, by name, oldest first. Accessed only by the watch thread. Invariant: a name
     * is a key exactly while its turn is in the thread's queue.
     */
    private final Map<String, Set<Pending<?>>> due = new HashMap<>();

    /** Accessed only by the watch thread. */
    private int parkedCount;

    /** Accessed only by the watch thread. */
    private boolean closed;

    /** @param parkedMax the maximum number of watches that wait at the same time */
    public Watches(OffsetTable table, int parkedMax) {
        this.table = table;
        this.parkedMax = parkedMax;
        thread.setRemoveOnCancelPolicy(true);
    }

    /** Creates a watch of a broker's unseen changes, which starts when its {@link Pending#firstRead} completes. */
    public Pending<BrokerChanges> ofBroker(
            String broker, long since, Duration wait, ReadListener<BrokerChanges> listener) {
        Query<BrokerChanges> query = new Query<>(view -> view.changes(broker, since), BrokerChanges::isEmpty);
        return new Pending<>(broker, query, wait, listener);
    }

    /** Creates a watch of all changes of a broker, which starts when its {@link Pending#firstRead} completes. */
    public Pending<BrokerUpdate> ofFeed(
            BrokerFeeds feeds, String broker, long since, Duration wait, ReadListener<BrokerUpdate> listener) {
        Query<BrokerUpdate> query = new Query<>(view -> feeds.read(broker, since, view), BrokerUpdate::isEmpty);
        return new Pending<>(broker, query, wait, listener);
    }

    /** Creates a watch of a group's changes, which starts when its {@link Pending#firstRead} completes. */
    public Pending<GroupChanges> ofGroup(
            GroupFeeds feeds, String group, long since, Duration wait, ReadListener<GroupChanges> listener) {
        Query<GroupChanges> query = new Query<>(
                view -> feeds.changes(group, since, view.summary().index()),
                changes -> since >= 0 && changes.isEmpty());
        return new Pending<>(group, query, wait, listener);
    }

    /** Schedules a check of the watches with this name, after an entry has recorded a change. Never blocks. */
    public void wake(String name) {
        if (parked.containsKey(name) && woken.add(name)) {
            execute(() -> {
                woken.remove(name);
                parked.getOrDefault(name, Set.of()).forEach(Pending::scheduleCheck);
            });
        }
    }

    /** Schedules a check of all watches, after a snapshot has replaced the table. Never blocks. */
    public void wakeAll() {
        parked.keySet().forEach(this::wake);
    }

    /** Ends all waits. A node without a leader receives no changes, so its clients should find out and move on. */
    public void leaderLost() {
        execute(() -> allParked().forEach(Pending::endWait));
    }

    /** Fails all parked watches, and every later one. */
    @Override
    public void close() {
        execute(() -> {
            closed = true;
            allParked().forEach(watch -> watch.fail(STOPPING));
            thread.shutdown();
        });
    }

    /** Checks the oldest due watch of a name. The name's next turn comes after all tasks that were queued meanwhile. */
    private void takeTurn(String name) {
        Set<Pending<?>> watches = Objects.requireNonNull(due.get(name));
        try {
            if (!watches.isEmpty()) {
                Pending<?> oldest = watches.iterator().next();
                watches.remove(oldest);
                oldest.check();
            }
        } finally {
            if (watches.isEmpty()) {
                due.remove(name);
            } else {
                execute(() -> takeTurn(name));
            }
        }
    }

    private List<Pending<?>> allParked() {
        return parked.values().stream().flatMap(Set::stream).toList();
    }

    /** Runs a task on the watch thread. Returns false if the thread has stopped, in which case no watch is parked. */
    private boolean execute(Runnable task) {
        try {
            thread.execute(() -> runLogged(task));
            return true;
        } catch (RejectedExecutionException stopped) {
            return false;
        }
    }

    /** Logs a task's exception, which the executor would otherwise keep in a future. */
    private static void runLogged(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.error("a watch failed", e);
        }
    }

    /** One watch. Its listener is called exactly once, unless the watch is cancelled. */
    public final class Pending<T> implements Watch {

        private final String name;
        private final Query<T> query;
        private final long endNanos;
        private final ReadListener<T> listener;
        private volatile boolean cancelled;

        /** Not null while the watch is parked. Accessed only by the watch thread. */
        private @Nullable ScheduledFuture<?> timeout;

        /** Whether the next check completes the watch even if it has nothing to report. Accessed only by the watch thread. */
        private boolean waitEnded;

        private Pending(String name, Query<T> query, Duration wait, ReadListener<T> listener) {
            this.name = name;
            this.query = query;
            this.endNanos = System.nanoTime() + wait.toNanos();
            this.listener = listener;
        }

        /** Returns the read that makes the watch linearizable: the table that the watch reads later is no older. */
        public PendingRead firstRead(long deadlineNanos) {
            ReadListener<TableSummary> start = new ReadListener<>() {
                @Override
                public void completed(long revision, TableSummary summary) {
                    if (!execute(Pending.this::park)) {
                        listener.failed(STOPPING);
                    }
                }

                @Override
                public void failed(StoreFailure failure) {
                    listener.failed(failure);
                }
            };
            return new SmallRead<>(OffsetView::summary, start, deadlineNanos);
        }

        @Override
        public void cancel() {
            cancelled = true;
            execute(this::unpark);
        }

        private void park() {
            if (cancelled) {
                return;
            }
            if (closed) {
                listener.failed(STOPPING);
            } else if (parkedCount >= parkedMax) {
                listener.failed(new StoreFailure(
                        FailureKind.BUSY,
                        "this node has the maximum of " + parkedMax + " waiting watches; use another node"));
            } else {
                long leftNanos = endNanos - System.nanoTime();
                timeout = thread.schedule(() -> runLogged(this::endWait), leftNanos, TimeUnit.NANOSECONDS);
                parked.computeIfAbsent(name, absent -> new HashSet<>()).add(this);
                parkedCount++;
                scheduleCheck();
            }
        }

        private void endWait() {
            waitEnded = true;
            scheduleCheck();
        }

        private void scheduleCheck() {
            if (!due.containsKey(name)) {
                execute(() -> takeTurn(name));
            }
            due.computeIfAbsent(name, absent -> new LinkedHashSet<>()).add(this);
        }

        /** Completes a parked watch if it has something to report, or if its wait has ended. */
        private void check() {
            if (cancelled) {
                return;
            }
            Result<T> result;
            try {
                result = table.read(view ->
                        new Result<>(view.summary().index(), query.reader().apply(view)));
            } catch (TooManyFeedsException e) {
                fail(new StoreFailure(FailureKind.BUSY, String.valueOf(e.getMessage())));
                return;
            }
            if (waitEnded || !query.isNothing().test(result.changes())) {
                unpark();
                runLogged(() -> listener.completed(result.revision(), result.changes()));
            }
        }

        private void fail(StoreFailure failure) {
            unpark();
            runLogged(() -> listener.failed(failure));
        }

        private void unpark() {
            if (timeout == null) {
                return;
            }
            timeout.cancel(false);
            timeout = null;
            Set<Pending<?>> waiting = due.get(name);
            if (waiting != null) {
                waiting.remove(this);
            }
            parkedCount--;
            parked.computeIfPresent(name, (same, watches) -> {
                watches.remove(this);
                return watches.isEmpty() ? null : watches;
            });
        }
    }

    /** What a watch reads under the table's lock, and whether a result means that the watch goes on waiting. */
    private record Query<T>(Function<OffsetView, T> reader, Predicate<T> isNothing) {}

    private record Result<T>(long revision, T changes) {}
}
