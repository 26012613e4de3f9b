package io.tidemark.broker.sync;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Delays requests that read offsets while a new master loads from Tidemark, without blocking a thread. Thread-safe. */
final class Gate {
    private static final int WAITING_MAX = 65_536;

    private final long timeoutNanos;
    private final boolean strict;

    /** Oldest first. Guarded by this gate. */
    private final Deque<Delayed> waiting = new ArrayDeque<>();

    private volatile boolean open;

    /** A delayed request. Running it more than once has no further effect. */
    private static final class Delayed implements Runnable {
        final long deadlineNanos;
        final AtomicReference<@Nullable Runnable> resume;

        Delayed(long deadlineNanos, Runnable resume) {
            this.deadlineNanos = deadlineNanos;
            this.resume = new AtomicReference<>(resume);
        }

        @Override
        public void run() {
            Runnable once = resume.getAndSet(null);
            if (once != null) {
                once.run();
            }
        }
    }

    /**
     * @param strict whether a request that times out at the closed gate is dropped instead of served. It gets no error
     *     response, because clients before RocketMQ 5.0 would then skip to the end of the queue
     */
    Gate(long timeoutNanos, boolean strict) {
        this.timeoutNanos = timeoutNanos;
        this.strict = strict;
    }

    /** Delays a request if the gate is closed. Returns false if the caller must serve the request now. */
    boolean delayIfClosed(Runnable resume, long nowNanos) {
        if (open) {
            return false;
        }
        synchronized (this) {
            if (open || waiting.size() >= WAITING_MAX) {
                return !open && strict;
            }
            waiting.add(new Delayed(nowNanos + timeoutNanos, resume));
            return true;
        }
    }

    /**
     * Delays a request for as long as some other work takes, but no longer than the timeout.
     *
     * @param work starts the work and returns true, or returns false. It runs its argument when the work is done
     * @return false if the caller must serve the request now
     */
    synchronized boolean delayFor(Predicate<Runnable> work, Runnable resume, long nowNanos) {
        Delayed delayed = new Delayed(nowNanos + timeoutNanos, resume);
        return waiting.size() < WAITING_MAX && work.test(delayed) && waiting.add(delayed);
    }

    /** Opens or closes the gate, and ends the wait of the requests that need not or cannot wait any longer. */
    void update(boolean shouldBeOpen, long nowNanos) {
        List<Delayed> released = new ArrayList<>();
        synchronized (this) {
            boolean opens = shouldBeOpen && !open;
            open = shouldBeOpen;
            for (Delayed oldest = waiting.peek();
                    oldest != null && (opens || nowNanos - oldest.deadlineNanos >= 0);
                    oldest = waiting.peek()) {
                waiting.remove();
                if (open || !strict) {
                    released.add(oldest);
                }
            }
        }
        released.forEach(Delayed::run);
    }
}
