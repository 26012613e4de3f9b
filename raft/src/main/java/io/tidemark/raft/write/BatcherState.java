package io.tidemark.raft.write;

import io.tidemark.raft.cluster.Leadership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What the batcher goes by: the commits that wait, the batches under way, who leads, and whose turn it is to propose. Any
 * thread brings commits and settles batches; one at a time has the turn, and alone looks into the queue's backlog meanwhile.
 */
final class BatcherState {

    /** How long to leave a route alone that returned a batch: it is between two leaders. */
    private static final long RETURNED_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Of how many positions at most a thread that brings them makes an entry itself: it may have clients to serve. */
    private static final int QUICK_POSITIONS_MAX = 64;

    private final WriteQueue queue;
    private final ProposalWindow window;
    private final CommitBatchBuilder builder;
    private final Duration orphanTimeout;
    private final LongSupplier nanoTime;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /**
     * Written under the lock, as is all that follows. Invariant: while nobody has the turn there is nothing to do before {@link
     * #wakesAtNanos}, but for commits that were brought since, and who brings them looks again after his last.
     */
    private volatile Holder holder = Holder.CALLED;

    /** When the batcher's thread wakes up by itself. */
    private long wakesAtNanos;

    private Leadership.View leadership;

    /** Whether what waits has not been looked through since. */
    private boolean leadershipMoved;

    /** Of how many commits a batch may be made; fewer than all while it is sought out for which of them one was refused. */
    private int writesMax = Integer.MAX_VALUE;

    private long routeRestsUntilNanos;
    private boolean paused;
    private boolean refusing;
    private boolean closed;

    /** Set when the last look was taken at what was returned. */
    private boolean ended;

    /** Who has the turn. */
    private enum Holder {
        /** Nobody: the batcher's thread sleeps. */
        NOBODY,
        /** The batcher's thread, as soon as it is awake. */
        CALLED,
        /** Some thread, which may have commits in its hands that are neither in the queue nor in the window. */
        TAKEN
    }

    /**
     * What is to be done in a turn.
     *
     * @param view who leads
     * @param writesMax of how many commits a batch may be proposed; 0 when none may be
     * @param overdue what has been under way for too long
     * @param returned what goes back to the head of the queue
     * @param leadershipMoved whether some of what waits may not be proposed any more
     * @param last whether the batcher ends: nothing is proposed, and everything is overdue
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

    /** Takes a commit that has its place in the queue; false when none is taken any more. */
    boolean add(PendingWrite write) {
        lock.lock();
        try {
            if (refusing || closed) {
                queue.release(write);
                changed.signalAll(); // who drains waits until nobody has a place
                return false;
            }
            queue.add(write);
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Whether nobody will look at what was just added unless he is told. */
    boolean isIdle() {
        return holder == Holder.NOBODY;
    }

    int entriesUnderWay() {
        lock.lock();
        try {
            return window.size();
        } finally {
            lock.unlock();
        }
    }

    // --- turns ----------------------------------------------------------------------------------------------------

    /** On the batcher's thread: waits until there is something to do, and nobody else at it. */
    Turn awaitTurn() {
        lock.lock();
        try {
            while (true) {
                long now = nanoTime.getAsLong();
                wakesAtNanos = Long.MAX_VALUE;
                if (holder != Holder.TAKEN) {
                    queue.collect();
                    if (isWorkDue(now)) {
                        return take(now);
                    }
                    holder = Holder.NOBODY;
                    wakesAtNanos = nextWorkNanos(now);
                }
                try {
                    changed.awaitNanos(wakesAtNanos == Long.MAX_VALUE ? Long.MAX_VALUE : wakesAtNanos - now);
                } catch (InterruptedException e) {
                    closed = true; // nothing interrupts this thread but the end of its process
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * On a thread that has brought all commits that it had at hand: takes the turn when that is quick. Otherwise the batcher's
     * thread is woken up if it has something to do, and null returned.
     */
    @Nullable
    Turn takeQuickTurn() {
        lock.lock();
        try {
            if (holder != Holder.NOBODY) {
                return null;
            }
            queue.collect();
            long now = nanoTime.getAsLong();
            boolean quick = !queue.isEmpty()
                    && leadership.isLeader()
                    && mayPropose(now)
                    && queue.positions() <= QUICK_POSITIONS_MAX
                    && !builder.looksIntoTable(queue.head());
            if (quick) {
                return take(now);
            }
            leaveTurn();
            return null;
        } finally {
            lock.unlock();
        }
    }

    /** Ends a turn that was not the last. */
    void endTurn() {
        lock.lock();
        try {
            leaveTurn();
        } finally {
            lock.unlock();
        }
    }

    /** Wakes the batcher's thread up where there is something to do before it does so by itself. */
    private void leaveTurn() {
        holder = Holder.NOBODY;
        queue.collect();
        long now = nanoTime.getAsLong();
        if (refusing || isWorkDue(now) || nextWorkNanos(now) < wakesAtNanos) {
            call();
        }
    }

    private void call() {
        if (holder == Holder.NOBODY) {
            holder = Holder.CALLED;
        }
        changed.signalAll();
    }

    /** Whether there is something to do; after {@link WriteQueue#collect}. */
    private boolean isWorkDue(long now) {
        return closed
                || leadershipMoved
                || window.hasDrained()
                || (!queue.isEmpty() && mayPropose(now))
                || Math.min(window.deadlineNanos(), queue.deadlineNanos()) <= now;
    }

    /** When there will be something to do though nothing happens until then. */
    private long nextWorkNanos(long now) {
        long deadline = Math.min(window.deadlineNanos(), queue.deadlineNanos());
        return queue.isEmpty() || routeRestsUntilNanos <= now ? deadline : Math.min(deadline, routeRestsUntilNanos);
    }

    private boolean mayPropose(long now) {
        return !paused && !closed && leadership.hasLeader() && window.hasRoom() && now >= routeRestsUntilNanos;
    }

    private Turn take(long now) {
        holder = Holder.TAKEN;
        boolean moved = leadershipMoved;
        leadershipMoved = false;
        List<ProposedBatch> returned = window.takeReturned();
        List<ProposedBatch> overdue = new ArrayList<>();
        for (ProposedBatch batch : window.inFlight()) {
            if (closed || batch.deadlineNanos() <= now) {
                overdue.add(batch);
            }
        }
        if (!queue.isEmpty() && mustBeAlone(queue.head())) {
            window.drain();
        }
        return new Turn(leadership, mayPropose(now) ? writesMax : 0, overdue, returned, moved, closed);
    }

    /** Whether what comes next may be proposed only while nothing else is under way. */
    private boolean mustBeAlone(PendingWrite next) {
        return next.isExclusive() || (leadership.isLeader() && builder.nearsBound(next, window.positionsUnderWay()));
    }

    // --- batches --------------------------------------------------------------------------------------------------

    /**
     * In one's turn: puts a batch under way, unless another node leads by now, or nothing may be proposed any more since
     * something else came back.
     *
     * @param view who leads, as the turn had it
     * @param alone whether nothing else may be under way until it is settled
     */
    boolean begin(ProposedBatch batch, Leadership.View view, boolean alone) {
        lock.lock();
        try {
            if (!leadership.equals(view) || paused || closed || !window.hasRoom()) {
                return false;
            }
            window.add(batch);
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

    /** Takes note of what became of a batch; false when its commits wait again, and nobody will look at them any more. */
    boolean settled(ProposedBatch batch, ProposedBatch.Outcome outcome) {
        lock.lock();
        try {
            window.settled(batch, outcome);
            switch (outcome) {
                case RETURNED -> routeRestsUntilNanos = nanoTime.getAsLong() + RETURNED_PAUSE_NANOS;
                case REFUSED_IN_PART -> writesMax = batch.writes().size() / 2;
                case APPLIED -> writesMax = writesMax > Integer.MAX_VALUE / 2 ? Integer.MAX_VALUE : 2 * writesMax;
                case FAILED, UNKNOWN -> {}
            }
            // Otherwise there is nothing to do, and the answer that goes out now needs the processor.
            boolean awaited = (paused || refusing) && window.isEmpty();
            if (awaited || window.hasDrained() || (isIdle() && !queue.nothingWaits())) {
                call();
            }
            return !ended || !outcome.isProposedAgain();
        } finally {
            lock.unlock();
        }
    }

    /** In the last turn: what has come back, in its order, whatever is still under way. Nobody looks again. */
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
                    // What went to the old leader can only be appended in the old term, before anything of the next
                    // leader's; so it is safe, and quicker than its timeout, to give it up early. But a leader that
                    // handed over is alive and sends back what it did not propose: nobody has to hear of the move.
                    window.orphan(orphanTimeout.toNanos());
                }
                // What is under way on one route must be settled before anything takes another.
                window.drain();
            }
            leadership = next;
            leadershipMoved = true;
            call();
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
            call();
        } finally {
            lock.unlock();
        }
    }

    /** See {@link OffsetCommitBatcher#drain}. */
    boolean drain(Duration timeout) throws InterruptedException {
        lock.lock();
        try {
            refusing = true;
            return await(() -> queue.nothingWaits() && holder != Holder.TAKEN && window.isSettled(), timeout);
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
            call();
        } finally {
            lock.unlock();
        }
    }
}
