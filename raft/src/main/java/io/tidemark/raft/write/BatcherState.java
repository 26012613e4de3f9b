package io.tidemark.raft.write;

import io.tidemark.raft.cluster.Leadership;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The batcher's shared state: the queued writes, the batches in flight, and the current leader. Any thread may add
 * writes and settle batches. The batcher's thread builds and proposes batches in <em>turns</em>, outside the lock. No
 * other thread accesses the queue's backlog during a turn.
 */
final class BatcherState {

    /** Delay before a returned batch is retried, in nanoseconds. A return usually means a leader change. */
    private static final long RETURNED_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /**
     * The time between two rounds of writes that may wait. Each round costs three fsyncs and many thread wake-ups, however
     * many entries share it.
     */
    private volatile long roundNanos = BrokerPace.ROUND_NANOS_MIN;

    private final WriteQueue queue;
    private final ProposalWindow window;
    private final CommitBatchBuilder builder;
    private final Duration orphanTimeout;
    private final LongSupplier nanoTime;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /**
     * Whether the batcher's thread waits and has not been signalled. This field and those below are written under the lock.
     * Invariant: while it is set, no work is due before {@link #wakesAtNanos}, except for writes that were added since.
     * Their submitter calls {@link #wakeIfDue} after its last write, so no wake-up is lost.
     */
    private volatile boolean asleep;

    /** Whether a turn is running. It may hold writes that are neither in the queue nor in the window. */
    private boolean inTurn;

    /** The time at which the batcher's thread wakes up without a signal. */
    private long wakesAtNanos;

    private Leadership.View leadership;

    /** Whether the leader has changed since the queued writes were last checked against it. */
    private boolean leadershipMoved;

    /**
     * Maximum number of writes per batch. Halved when the leader rejects part of a batch, to isolate the rejected write,
     * and doubled after each success.
     */
    private int writesMax = Integer.MAX_VALUE;

    private long retryAtNanos;

    /** The time until which the queue is left alone if all its writes may wait. */
    private long nextRoundNanos = Long.MIN_VALUE;

    private boolean paused;
    private boolean rejecting;
    private boolean closed;

    /** Set when the final turn has collected the returned batches. */
    private boolean ended;

    /**
     * The work of one turn.
     *
     * @param view the current leadership
     * @param writesMax maximum number of writes in the next batch; 0 if nothing may be proposed
     * @param overdue batches in flight whose deadline has passed
     * @param returned batches that go back to the head of the queue
     * @param leadershipMoved whether queued writes must be checked against a new leader
     * @param last whether the batcher is closing: nothing is proposed, and every batch is overdue
     */
    record Turn(
            Leadership.View view,
            int writesMax,
            List<ProposedBatch> overdue,
            List<ProposedBatch> returned,
            boolean leadershipMoved,
            boolean last) {}

    BatcherState(
            WriteQueue queue,
            ProposalWindow window,
            CommitBatchBuilder builder,
            Leadership.View leadership,
            Duration orphanTimeout,
            LongSupplier nanoTime) {
        this.queue = queue;
        this.window = window;
        this.builder = builder;
        this.leadership = leadership;
        this.orphanTimeout = orphanTimeout;
        this.nanoTime = nanoTime;
    }

    /** Adds a write whose capacity is reserved. Returns false if the batcher is draining or closed. */
    boolean add(PendingWrite write) {
        lock.lock();
        try {
            if (rejecting || closed) {
                queue.release(write);
                changed.signalAll(); // drain() waits until no capacity is reserved
                return false;
            }
            queue.add(write);
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Whether the batcher's thread is asleep, so that a new write needs a wake-up. */
    boolean isIdle() {
        return asleep;
    }

    void spaceRounds(long nanos) {
        roundNanos = nanos;
    }

    @Nullable
    ProposedBatch oldestInFlight() {
        lock.lock();
        try {
            return window.oldest();
        } finally {
            lock.unlock();
        }
    }

    int entriesInFlight() {
        lock.lock();
        try {
            return window.size();
        } finally {
            lock.unlock();
        }
    }

    // --- turns ----------------------------------------------------------------------------------------------------

    /** Blocks the batcher's thread until work is due, then starts a turn. */
    Turn awaitTurn() {
        lock.lock();
        try {
            while (true) {
                long now = nanoTime.getAsLong();
                queue.collect();
                asleep = !isWorkDue(now);
                if (!asleep) {
                    return take(now);
                }
                wakesAtNanos = nextWorkNanos(now);
                try {
                    changed.awaitNanos(wakesAtNanos == Long.MAX_VALUE ? Long.MAX_VALUE : wakesAtNanos - now);
                } catch (InterruptedException e) {
                    closed = true; // only process shutdown interrupts this thread
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Wakes the batcher's thread if the added writes make work due before its next wake-up. */
    void wakeIfDue() {
        lock.lock();
        try {
            if (asleep) {
                queue.collect();
                long now = nanoTime.getAsLong();
                if (isWorkDue(now) || nextWorkNanos(now) < wakesAtNanos) {
                    signal();
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Ends a turn. */
    void endTurn() {
        lock.lock();
        try {
            inTurn = false;
            changed.signalAll(); // drain() waits for this
        } finally {
            lock.unlock();
        }
    }

    private void signal() {
        asleep = false;
        changed.signalAll();
    }

    /** Whether work is due. Call {@link WriteQueue#collect} first. */
    private boolean isWorkDue(long now) {
        return closed
                || leadershipMoved
                || window.hasDrained()
                || (!queue.isEmpty() && mayPropose(now))
                || Math.min(window.deadlineNanos(), queue.deadlineNanos()) <= now;
    }

    /** Returns the time at which work becomes due without any further event. */
    private long nextWorkNanos(long now) {
        long deadline = Math.min(window.deadlineNanos(), queue.deadlineNanos());
        long proposeAtNanos = proposeAtNanos();
        return queue.isEmpty() || proposeAtNanos <= now ? deadline : Math.min(deadline, proposeAtNanos);
    }

    private long proposeAtNanos() {
        return queue.allMayWait() && !rejecting ? Math.max(retryAtNanos, nextRoundNanos) : retryAtNanos;
    }

    private boolean mayPropose(long now) {
        return !paused && !closed && leadership.hasLeader() && window.hasCapacity() && now >= proposeAtNanos();
    }

    private Turn take(long now) {
        inTurn = true;
        boolean moved = leadershipMoved;
        leadershipMoved = false;
        List<ProposedBatch> returned = window.takeReturned();
        List<ProposedBatch> overdue = window.dueBy(closed ? Long.MAX_VALUE : now);
        if (!queue.isEmpty() && mustBeAlone(queue.head())) {
            window.drain();
        }
        return new Turn(leadership, mayPropose(now) ? writesMax : 0, overdue, returned, moved, closed);
    }

    /** Whether the next write may be proposed only while no other batch is in flight. */
    private boolean mustBeAlone(PendingWrite next) {
        return next.isExclusive() || (leadership.isLeader() && builder.nearsBound(next, window.positionsInFlight()));
    }

    // --- batches --------------------------------------------------------------------------------------------------

    /**
     * Adds a batch to the window. Returns false if the leader has changed during the turn, or if proposing has been
     * suspended.
     *
     * @param view the leadership at the start of the turn
     * @param alone whether no other batch may be in flight until this one is settled
     */
    boolean begin(ProposedBatch batch, Leadership.View view, boolean alone) {
        lock.lock();
        try {
            if (!leadership.equals(view) || paused || closed || !window.hasCapacity()) {
                return false;
            }
            window.add(batch);
            if (batch.writes().get(0).mayWait() && queue.nothingWaits()) {
                nextRoundNanos = batch.proposedNanos() + roundNanos;
            }
            if (alone) {
                window.drain();
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Whether a batch that was proposed after this one is in the log, or may be. */
    boolean wasOvertaken(ProposedBatch batch) {
        lock.lock();
        try {
            return window.wasOvertaken(batch);
        } finally {
            lock.unlock();
        }
    }

    /** Records a batch's outcome. Returns false if the batch needs a retry but the batcher has closed. */
    boolean settled(ProposedBatch batch, ProposedBatch.Outcome outcome) {
        lock.lock();
        try {
            window.settled(batch, outcome);
            switch (outcome) {
                case RETURNED -> retryAtNanos = nanoTime.getAsLong() + RETURNED_PAUSE_NANOS;
                case REJECTED_IN_PART -> writesMax = batch.writes().size() / 2;
                case APPLIED -> writesMax = writesMax > Integer.MAX_VALUE / 2 ? Integer.MAX_VALUE : 2 * writesMax;
                case CONDITION_FAILED, FAILED, UNKNOWN -> {}
            }
            // Avoid a needless wake-up, which would compete with the response for a CPU.
            boolean awaited = (paused || rejecting) && window.isEmpty();
            if (awaited || window.hasDrained() || (isIdle() && !queue.nothingWaits())) {
                signal();
            }
            return !ended || !outcome.isProposedAgain();
        } finally {
            lock.unlock();
        }
    }

    /** Removes all returned batches, in order, even if others are in flight. Called in the final turn. */
    List<ProposedBatch> end() {
        lock.lock();
        try {
            queue.collect();
            ended = true;
            return window.takeAllReturned();
        } finally {
            lock.unlock();
        }
    }

    void leadershipChanged(Leadership.View next) {
        lock.lock();
        try {
            if (!next.equals(leadership)) {
                if (leadership.isFollower()) {
                    // Abandoning a forwarded batch cannot reorder writes: the old leader can append it only in its own
                    // term, before any entry of the new leader. Still wait for orphanTimeout, because after a
                    // leadership transfer the old leader returns the batch, and a retry causes no client error.
                    window.orphan(orphanTimeout.toNanos());
                }
                // Batches on the old route must be settled before any batch takes the new one.
                window.drain();
            }
            leadership = next;
            leadershipMoved = true;
            signal();
        } finally {
            lock.unlock();
        }
    }

    // --- pausing and ending ---------------------------------------------------------------------------------------

    /** See {@link OffsetCommitBatcher#pause}. */
    boolean pause(Duration timeout) throws InterruptedException {
        lock.lock();
        try {
            paused = true;
            return await(window::isEmpty, timeout);
        } finally {
            lock.unlock();
        }
    }

    void resume() {
        lock.lock();
        try {
            paused = false;
            signal();
        } finally {
            lock.unlock();
        }
    }

    /** See {@link OffsetCommitBatcher#drain}. */
    boolean drain(Duration timeout) throws InterruptedException {
        lock.lock();
        try {
            rejecting = true;
            return await(() -> queue.nothingWaits() && !inTurn && window.isSettled(), timeout);
        } finally {
            lock.unlock();
        }
    }

    private boolean await(BooleanSupplier wanted, Duration timeout) throws InterruptedException {
        long left = timeout.toNanos();
        while (!wanted.getAsBoolean()) {
            if (left <= 0) {
                return false;
            }
            left = changed.awaitNanos(left);
        }
        return true;
    }

    void close() {
        lock.lock();
        try {
            closed = true;
            signal();
        } finally {
            lock.unlock();
        }
    }
}
