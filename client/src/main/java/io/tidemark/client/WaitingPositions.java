package io.tidemark.client;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Limits the number of positions in all unfinished requests. Blocking calls wait here for capacity. Thread-safe. */
final class WaitingPositions {

    private final ReentrantLock lock = new ReentrantLock(true);
    private final Condition fewer = lock.newCondition();
    private final int max;

    /** Guarded by {@link #lock}. Invariant: 0 <= waiting <= max. */
    private int waiting;

    /** Guarded by {@link #lock}. */
    private boolean closed;

    WaitingPositions(int max) {
        this.max = max;
    }

    /**
     * Acquires capacity for this many positions without waiting.
     *
     * @throws BusyException if there is not enough capacity
     * @throws UnavailableException when the client is closed
     */
    void take(int positions) throws BusyException, UnavailableException {
        lock.lock();
        try {
            requireOpen();
            if (!hasCapacity(positions)) {
                throw full("waitingPositions=" + waiting + " of " + max);
            }
            waiting += counted(positions);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for capacity for this many positions, and acquires it.
     *
     * @throws BusyException if there is not enough capacity before the deadline
     * @throws UnavailableException if the client is closed or the thread is interrupted; the interrupt flag stays set
     */
    void await(int positions, long deadlineNanos) throws BusyException, UnavailableException {
        try {
            lock.lockInterruptibly();
            try {
                while (true) {
                    requireOpen();
                    if (hasCapacity(positions)) {
                        waiting += counted(positions);
                        return;
                    }
                    if (fewer.awaitNanos(deadlineNanos - System.nanoTime()) <= 0) {
                        throw full("waitingPositions=" + waiting + " of " + max + " until the deadline");
                    }
                }
            } finally {
                lock.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnavailableException("interrupted before anything was sent", e);
        }
    }

    void release(int positions) {
        lock.lock();
        try {
            waiting -= counted(positions);
            fewer.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Rejects new requests, including those that are waiting for capacity. */
    void close() {
        lock.lock();
        try {
            closed = true;
            fewer.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until all capacity is released, the deadline passes or the thread is interrupted. */
    void awaitNone(long deadlineNanos) {
        lock.lock();
        try {
            long left = deadlineNanos - System.nanoTime();
            while (waiting > 0 && left > 0) {
                left = fewer.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    /** Caps a request at the total capacity, so that an oversized request can still run alone. */
    private int counted(int positions) {
        return Math.min(positions, max);
    }

    private boolean hasCapacity(int positions) {
        return waiting + counted(positions) <= max;
    }

    private void requireOpen() throws UnavailableException {
        if (closed) {
            throw new UnavailableException("the client is closed");
        }
    }

    private static BusyException full(String what) {
        return new BusyException("too many requests are pending in this client, nothing was sent: " + what);
    }
}
