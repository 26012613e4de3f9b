package io.tidemark.broker.lag;

import io.tidemark.broker.sync.table.Rows;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows each reset until a consumer has continued from it, or has shown that it ignores it. Thread-safe.
 *
 * <p>RocketMQ forgets a reset once it has told the consumer, which still commits its old offset: with the very pull that is
 * told, and in some clients for another 10 s. A consumer that dies then takes the reset with it. Those commits are therefore
 * dropped, and the table keeps the new offset.
 */
public final class SentResets {
    /** Most clients continue within 30 s. This is longer than Tidemark holds a client-side reset that is sent at once. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(45);

    /** The C++ client follows a client-side reset after 2 minutes. */
    private static final long SLOW_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(3);

    /** For how long a lost reset is reported. */
    private static final long LOST_NANOS = TimeUnit.HOURS.toNanos(1);

    /** How a reset reaches consumers. */
    public enum Delivery {
        /** The table has the new offset, and the next pull is redirected. */
        WITH_NEXT_PULL,
        /** The table has the new offset, and the consumers have been told. */
        SENT,
        /** The consumers have been told, and only their commits change the table. */
        ONLY_SENT
    }

    /** What to do with a consumer's commit. */
    public enum Commit {
        STORE,
        /** The commit is from before the reset. */
        DROP,
        /** The commit is stored, and shows that the consumer has ignored the reset. */
        LOSES_RESET
    }

    private enum State {
        AWAITS_PULL,
        SENT,
        /** A consumer has pulled from the new offset. */
        FOLLOWED,
        LOST
    }

    private static final class Reset {
        final long from;
        final long to;
        final boolean protects;
        State state;
        long sinceNanos;

        /** The last commit that was stored. If the table has neither this nor {@link #to}, another change has replaced the reset. */
        long stored;

        /** The offset after the last message that the latest pull has asked for or passed. */
        long pulled;

        boolean queried;

        Reset(long from, long to, Delivery delivery, boolean protects, long nowNanos) {
            this.from = from;
            this.to = to;
            this.protects = protects && delivery != Delivery.ONLY_SENT;
            this.state = delivery == Delivery.WITH_NEXT_PULL ? State.AWAITS_PULL : State.SENT;
            this.sinceNanos = nowNanos;
            this.stored = delivery == Delivery.ONLY_SENT ? from : to;
        }

        void enter(State next, long nowNanos) {
            state = next;
            sinceNanos = nowNanos;
        }
    }

    private final Supplier<Map<String, ? extends Map<Integer, Long>>> table;
    private final boolean dropsCommits;
    private final LongSupplier nanoClock;

    /** By row and queue id. Changed only under the lock; a row without a reset is looked up without it. */
    private final Map<String, Map<Integer, Reset>> rows = new ConcurrentHashMap<>();

    /** @param dropsCommits false on an observer, which only reports */
    public SentResets(
            Supplier<Map<String, ? extends Map<Integer, Long>>> table, boolean dropsCommits, LongSupplier nanoClock) {
        this.table = table;
        this.dropsCommits = dropsCommits;
        this.nanoClock = nanoClock;
    }

    public boolean isEmpty() {
        return rows.isEmpty();
    }

    /**
     * Adds a reset of some of a row's queues. It replaces their earlier resets.
     *
     * @param change makes the reset. The row's pulls and commits wait for it, so that none sees the new offset without its redirection
     */
    public synchronized void add(
            String row, Map<Integer, Long> before, Map<Integer, Long> after, Delivery delivery, Runnable change) {
        long now = nanoClock.getAsLong();
        after.forEach((queueId, to) -> rows.computeIfAbsent(row, first -> new HashMap<>())
                .put(queueId, new Reset(before.getOrDefault(queueId, to), to, delivery, dropsCommits, now)));
        change.run();
    }

    /** Records a pull of up to so many messages from an offset. Call it before {@link #commit} for the pull's commit. */
    public void pulled(String row, int queueId, long offset, long messages) {
        update(row, queueId, reset -> {
            reset.pulled = offset + messages;
            if (offset == reset.to && reset.queried && reset.state != State.LOST) {
                remove(row, queueId);
            } else if (offset == reset.to && (reset.state == State.AWAITS_PULL || reset.state == State.SENT)) {
                reset.enter(State.FOLLOWED, nanoClock.getAsLong());
            } else if (reset.state == State.AWAITS_PULL) {
                reset.enter(State.SENT, nanoClock.getAsLong());
            } else if (reset.state == State.FOLLOWED && offset < reset.to) {
                remove(row, queueId);
            }
        });
    }

    /** Records the offset after the last pull's response. With a filter, that can be far beyond what the pull has asked for. */
    public void served(String row, int queueId, long next) {
        update(row, queueId, reset -> reset.pulled = Math.max(reset.pulled, next));
    }

    /** Records that a client has asked where to resume. A consumer that starts there has no old offset to commit. */
    public void queried(String row, int queueId) {
        update(row, queueId, reset -> reset.queried = true);
    }

    private void update(String row, int queueId, Consumer<Reset> change) {
        if (rows.containsKey(row)) {
            synchronized (this) {
                Optional.ofNullable(find(row, queueId)).ifPresent(change);
            }
        }
    }

    /**
     * Decides on a consumer's commit.
     *
     * @param droppable false if the consumer waits for the commit's response
     * @param slow whether the consumer is the C++ client, or was told late
     */
    public Commit commit(String row, int queueId, long offset, boolean droppable, boolean slow) {
        if (!rows.containsKey(row)) {
            return Commit.STORE;
        }
        synchronized (this) {
            Reset reset = find(row, queueId);
            if (reset == null || reset.state == State.LOST) {
                return Commit.STORE;
            }
            long now = nanoClock.getAsLong();
            if (offset == reset.to || (reset.state == State.FOLLOWED && !isOld(reset, offset))) {
                remove(row, queueId);
                return Commit.STORE;
            }
            if (reset.state == State.SENT && now - reset.sinceNanos >= (slow ? SLOW_TIMEOUT_NANOS : TIMEOUT_NANOS)) {
                reset.enter(State.LOST, now);
                return Commit.LOSES_RESET;
            }
            if (reset.protects && droppable && reset.stored == reset.to) {
                return Commit.DROP;
            }
            reset.stored = offset;
            return Commit.STORE;
        }
    }

    /** Whether a consumer that reads from the new offset has committed a position that it reached before the reset. */
    private static boolean isOld(Reset reset, long offset) {
        return reset.to > reset.from ? offset < reset.to : offset >= reset.from && reset.pulled < reset.from;
    }

    /** Returns the offset to which a position was reset, or -1 if it has no reset. */
    public synchronized long target(String row, int queueId) {
        Reset reset = find(row, queueId);
        return reset == null ? -1 : reset.to;
    }

    /** Forgets the resets that are over, and returns the queues of those that were recently lost, by row. */
    synchronized Map<String, Set<Integer>> lost() {
        Map<String, Set<Integer>> lost = new HashMap<>();
        rows.forEach((row, resets) -> {
            resets.entrySet().removeIf(queue -> isOver(row, queue.getKey(), queue.getValue()));
            resets.forEach((queueId, reset) -> {
                if (reset.state == State.LOST) {
                    lost.computeIfAbsent(row, first -> new HashSet<>()).add(queueId);
                }
            });
        });
        rows.values().removeIf(Map::isEmpty);
        return lost;
    }

    private @Nullable Reset find(String row, int queueId) {
        Reset reset = rows.getOrDefault(row, Collections.emptyMap()).get(queueId);
        if (reset != null && isOver(row, queueId, reset)) {
            remove(row, queueId);
            return null;
        }
        return reset;
    }

    private boolean isOver(String row, int queueId, Reset reset) {
        long offset = Rows.offset(table.get(), row, queueId);
        return offset < 0
                || (reset.state == State.LOST
                        ? nanoClock.getAsLong() - reset.sinceNanos >= LOST_NANOS
                        : offset != reset.to && offset != reset.stored);
    }

    private void remove(String row, int queueId) {
        rows.computeIfPresent(row, (name, resets) -> {
            resets.remove(queueId);
            return resets.isEmpty() ? null : resets;
        });
    }
}
