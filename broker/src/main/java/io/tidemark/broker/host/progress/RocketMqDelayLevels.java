package io.tidemark.broker.host.progress;

import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.sync.port.DelayLevels;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The broker's {@code ScheduleMessageService}. Its {@code start} loads the offsets and schedules one task per level, due a second
 * later. A task carries its offset and never reads the table again, so a level moves only if its first task is replaced.
 */
public final class RocketMqDelayLevels implements DelayLevels {
    /** A task that is due sooner is no first task: each later one follows its predecessor by 100 ms. */
    private static final long FIRST_DELAY_MILLIS_MIN = 150;

    private final AtomicBoolean started;
    private final Map<Integer, Long> table;
    private final Set<Integer> levels;

    /** Supplies the executor of the latest start. Supplies null before 4.9.3, whose timer has no accessible queue. */
    private final Supplier<@Nullable Object> executors;

    private final BiFunction<Integer, Long, Runnable> newTask;
    private @Nullable ScheduledThreadPoolExecutor executor;

    /** When the held tasks were due. */
    private long dueNanos;

    /** @param newTask creates the task that delivers a level from an offset on */
    RocketMqDelayLevels(
            AtomicBoolean started,
            Map<Integer, Long> table,
            Set<Integer> levels,
            Supplier<@Nullable Object> executors,
            BiFunction<Integer, Long, Runnable> newTask) {
        this.started = started;
        this.table = table;
        this.levels = levels;
        this.executors = executors;
        this.newTask = newTask;
    }

    /** Takes the broker's service in 5.x, and the store's in 4.9. */
    @SuppressWarnings("unchecked")
    public static DelayLevels of(Object service) {
        return new RocketMqDelayLevels(
                (AtomicBoolean) Symbol.DELAYS_STARTED.get(service),
                (Map<Integer, Long>) Symbol.DELAY_OFFSETS.get(service),
                ((Map<Integer, ?>) Symbol.DELAYS.get(service)).keySet(),
                () -> Symbol.DELAY_EXECUTOR.call(service),
                (level, offset) -> (Runnable) Symbol.NEW_DELIVERY.create(service, level, offset));
    }

    /** Returns levels that never start, so that the plug-in neither publishes nor takes their offsets. */
    public static DelayLevels none() {
        return new RocketMqDelayLevels(
                new AtomicBoolean(),
                Collections.emptyMap(),
                Collections.emptySet(),
                () -> null,
                (level, offset) -> () -> {});
    }

    @Override
    public Map<Integer, Long> offsets() {
        return started.get() ? table : Collections.emptyMap();
    }

    @Override
    public boolean pollStart() {
        Object latest = started.get() ? executors.get() : null;
        if (!(latest instanceof ScheduledThreadPoolExecutor) || latest.equals(executor)) {
            return false;
        }
        ScheduledThreadPoolExecutor pool = (ScheduledThreadPoolExecutor) latest;
        if (pool.getQueue().size() < levels.size() && pool.getCompletedTaskCount() == 0) {
            return false;
        }
        executor = pool;
        return true;
    }

    @Override
    public boolean hold() {
        ScheduledThreadPoolExecutor pool = Objects.requireNonNull(executor);
        List<RunnableScheduledFuture<?>> tasks = new ArrayList<>();
        for (Runnable queued : pool.getQueue()) {
            RunnableScheduledFuture<?> task = (RunnableScheduledFuture<?>) queued;
            // In 4.9, the same executor saves the offsets periodically.
            if (!task.isPeriodic() && task.getDelay(TimeUnit.MILLISECONDS) >= FIRST_DELAY_MILLIS_MIN) {
                tasks.add(task);
                dueNanos = System.nanoTime() + task.getDelay(TimeUnit.NANOSECONDS);
            }
        }
        if (tasks.size() != levels.size()) {
            return false;
        }
        tasks.removeIf(task -> !pool.remove(task));
        if (tasks.size() != levels.size()) {
            // This thread has paused for so long that a task has begun.
            tasks.forEach(this::schedule);
            return false;
        }
        return true;
    }

    @Override
    public void release(Map<Integer, Long> offsets) {
        if (!started.get() || !Objects.equals(executor, executors.get())) {
            return;
        }
        for (int level : levels) {
            Long taken = offsets.get(level);
            long offset = taken == null ? table.getOrDefault(level, 0L) : table.merge(level, taken, Math::max);
            schedule(newTask.apply(level, offset));
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // each task logs its own errors
    private void schedule(Runnable task) {
        ScheduledThreadPoolExecutor pool = Objects.requireNonNull(executor);
        try {
            pool.schedule(task, dueNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            // A broker that has just become a slave schedules new tasks when it is master again.
            if (!pool.isShutdown()) {
                throw e;
            }
        }
    }
}
