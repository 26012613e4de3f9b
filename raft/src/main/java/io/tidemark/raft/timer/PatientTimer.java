package io.tidemark.raft.timer;

import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A timer for liveness checks that tolerates a local pause. If a task is late by more than half its delay, this process
 * or machine was paused, and messages from other nodes may still be unread. The task is then postponed by another
 * delay. It is postponed only once, so that a machine that is always late still detects failures.
 */
record PatientTimer(Timer timer, LongSupplier nanoTime) implements Timer {

    @Override
    public Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
        PatientTimeout timeout = new PatientTimeout(task, unit.toNanos(delay));
        timeout.begin();
        return timeout;
    }

    @Override
    public Set<Timeout> stop() {
        return timer.stop();
    }

    private enum State {
        WAITING,
        EXPIRED,
        CANCELLED
    }

    /** One timeout that spans a task's original and postponed delays. */
    private final class PatientTimeout implements Timeout, TimerTask {

        private final TimerTask task;
        private final long delayNanos;

        // Guarded by this.
        private State state = State.WAITING;
        private @Nullable Timeout current;
        private long dueNanos;
        private boolean postponed;

        PatientTimeout(TimerTask task, long delayNanos) {
            this.task = task;
            this.delayNanos = delayNanos;
        }

        synchronized void begin() {
            dueNanos = nanoTime.getAsLong() + delayNanos;
            current = timer.newTimeout(this, delayNanos, TimeUnit.NANOSECONDS);
        }

        @Override
        public void run(Timeout expired) throws Exception {
            synchronized (this) {
                if (state != State.WAITING) {
                    return;
                }
                if (!postponed && nanoTime.getAsLong() - dueNanos > delayNanos / 2) {
                    postponed = true;
                    begin();
                    return;
                }
                state = State.EXPIRED;
            }
            task.run(this);
        }

        @Override
        public synchronized boolean cancel() {
            if (state != State.WAITING) {
                return false;
            }
            state = State.CANCELLED;
            if (current != null) {
                current.cancel();
            }
            return true;
        }

        @Override
        public Timer timer() {
            return PatientTimer.this;
        }

        @Override
        public TimerTask task() {
            return task;
        }

        @Override
        public synchronized boolean isExpired() {
            return state == State.EXPIRED;
        }

        @Override
        public synchronized boolean isCancelled() {
            return state == State.CANCELLED;
        }
    }
}
