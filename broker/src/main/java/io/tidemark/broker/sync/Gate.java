package io.tidemark.broker.sync;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Delays requests that read offsets while a new master loads from Tidemark, without blocking a thread. Thread-safe. */
final class Gate {
    /** The longest delay. The Go client gives up after 3 s, and some clients then skip to the end of the queue. */
    static final long DELAY_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private static final int WAITING_MAX = 65_536;

    /** What happens to a request. */
    enum Mode {
        OPEN,
        /** The request waits, and is served from the broker's own table if it cannot wait any longer. */
        DELAY,
        /** The request waits, and is rejected if it cannot wait any longer. */
        CLOSED
    }

    private final long delayNanos;
    /** Oldest first. Guarded by this gate. */
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    private volatile Mode mode;

    /** When the first request was delayed since {@link #restart}. Guarded by this gate. */
    private OptionalLong firstDelayNanos = OptionalLong.empty();

    /** A delayed request. Only the first attempt to end its wait has an effect. */
    private static final class Waiting {
        final long deadlineNanos;
        final AtomicReference<@Nullable DelayedRequest> request;

        Waiting(long deadlineNanos, DelayedRequest request) {
            this.deadlineNanos = deadlineNanos;
            this.request = new AtomicReference<>(request);
        }

        void end(boolean serve) {
            DelayedRequest once = request.getAndSet(null);
            if (once != null && serve) {
                once.serve();
            } else if (once != null) {
                once.reject();
            }
        }
    }

    Gate(long timeoutNanos, Mode mode) {
        this.delayNanos = Math.min(timeoutNanos, DELAY_NANOS_MAX);
        this.mode = mode;
    }

    /** Delays or rejects a request unless the gate is open. Returns false if the caller must serve the request now. */
    boolean delayUnlessOpen(DelayedRequest request, long nowNanos) {
        if (mode == Mode.OPEN) {
            return false;
        }
        synchronized (this) {
            if (mode != Mode.OPEN && waiting.size() < WAITING_MAX) {
                firstDelayNanos = OptionalLong.of(firstDelayNanos.orElse(nowNanos));
                return waiting.add(new Waiting(nowNanos + delayNanos, request));
            }
            if (mode != Mode.CLOSED) {
                return false;
            }
        }
        request.reject();
        return true;
    }

    /**
     * Delays a request for as long as some other work takes, but no longer than the timeout.
     *
     * @param work starts the work and returns true, or returns false. It runs its argument when the work is done
     * @param afterWork serves the request if the work ends its wait
     * @return false if the request was not delayed
     */
    synchronized boolean delayFor(Predicate<Runnable> work, Runnable afterWork, DelayedRequest request, long nowNanos) {
        Waiting delayed = new Waiting(nowNanos + delayNanos, request);
        return waiting.size() < WAITING_MAX && work.test(() -> serveIfOpen(delayed, afterWork)) && waiting.add(delayed);
    }

    /** If the broker has become master meanwhile, the request goes on waiting, now for the load. */
    private void serveIfOpen(Waiting delayed, Runnable serve) {
        if (mode == Mode.OPEN && delayed.request.getAndSet(null) != null) {
            serve.run();
        }
    }

    /** Whether the gate has been delaying requests for at least this long. */
    synchronized boolean hasDelayedFor(long durationNanos, long nowNanos) {
        return firstDelayNanos.isPresent() && nowNanos - firstDelayNanos.getAsLong() >= durationNanos;
    }

    /** Starts to measure the delay again, for a new role. */
    synchronized void restart() {
        firstDelayNanos = OptionalLong.empty();
    }

    /** Sets the mode, and ends the wait of the requests that need not or cannot wait any longer. */
    void update(Mode newMode, long nowNanos) {
        List<Waiting> ended = new ArrayList<>();
        synchronized (this) {
            boolean opens = newMode == Mode.OPEN && mode != Mode.OPEN;
            mode = newMode;
            for (Waiting oldest = waiting.peek();
                    oldest != null && (opens || nowNanos - oldest.deadlineNanos >= 0);
                    oldest = waiting.peek()) {
                ended.add(waiting.remove());
            }
        }
        ended.forEach(request -> request.end(newMode != Mode.CLOSED));
    }
}
