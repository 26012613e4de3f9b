package io.tidemark.raft.write;

import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.StoreObserver;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.thread.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Batches commits into log entries. Commits queue up while the {@link ProposalWindow} is full. When a slot is free, the
 * batcher combines the queued commits into one command and proposes it: to this node's log on the leader, or to the
 * leader on a follower. Without a leader, commits wait until their deadline.
 *
 * <p>The batcher preserves order. Commits are proposed in arrival order, and a returned batch goes back to the head of
 * the queue. After any failure except an unmet condition, nothing is proposed until all batches in flight are settled. So one
 * connection's commits to one position are applied in order, even across leader changes.
 *
 * <p>A {@link PendingChange} keeps its place among the commits. An exclusive change is in flight alone: later commits are
 * proposed only after the change is applied, however long that takes.
 */
public final class OffsetCommitBatcher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OffsetCommitBatcher.class);

    /** Minimum time that a proposed batch gets for its result, however long it has waited for a leader. */
    private static final long IN_FLIGHT_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(400);

    private static final StoreFailure STOPPING =
            new StoreFailure(FailureKind.UNAVAILABLE, "this node is stopping, nothing was proposed; ask another node");

    /**
     * The queued bytes from which brokers' writes are rejected. A longer queue would make writes time out after they were
     * proposed, and the brokers would send them again.
     */
    static final long BROKER_BYTES_MAX = 4 << 20;

    private static final StoreFailure BROKERS_WAIT = new StoreFailure(
            FailureKind.BUSY,
            "more than " + (BROKER_BYTES_MAX >> 20) + " MiB of writes are waiting, nothing was proposed; try again");

    private final BatchLimits limits;
    private final CommitBatchBuilder builder;
    private final ProposalRoute intoOwnLog;
    private final ProposalRoute toLeader;
    private final LongSupplier nanoTime;
    private final StoreObserver observer;
    private final Executor afterBurst;
    private final Consumer<Throwable> onFault;
    private final StoreFailure busy;
    private final WriteQueue queue;
    private final BatcherState state;
    private final Thread thread;

    /** A single instance, so that {@code afterBurst} can recognize a repeated submission. */
    private final Runnable burstEnded;

    /** Sequence number of the next batch. Accessed only by the batcher's thread. */
    private long nextSequence;

    /**
     * The limits of a batcher.
     *
     * @param windowEntries maximum number of entries in flight
     * @param queuedPositionsMax number of queued positions at which further writes are rejected as busy
     * @param queuedBytesMax the same limit in encoded bytes
     * @param park how long a write waits for a leader before it is rejected
     * @param orphanTimeout how long to wait for responses from a former leader
     */
    public record BatchLimits(
            int windowEntries, long queuedPositionsMax, long queuedBytesMax, Duration park, Duration orphanTimeout) {}

    /** Creates a batcher; {@link io.tidemark.raft.StoreHost} describes {@code afterBurst}. */
    public OffsetCommitBatcher(
            BatchLimits limits,
            CommitBatchBuilder builder,
            ProposalRoute intoOwnLog,
            ProposalRoute toLeader,
            Leadership leadership,
            LongSupplier nanoTime,
            StoreObserver observer,
            Executor afterBurst,
            Consumer<Throwable> onFault) {
        this.limits = limits;
        this.builder = builder;
        this.intoOwnLog = intoOwnLog;
        this.toLeader = toLeader;
        this.nanoTime = nanoTime;
        this.observer = observer;
        this.afterBurst = afterBurst;
        this.onFault = onFault;
        this.busy = new StoreFailure(
                FailureKind.BUSY,
                "the write queue reached queuedCommitsMax=" + limits.queuedPositionsMax() + " or queuedBytesMax="
                        + limits.queuedBytesMax() + ", nothing was proposed; send fewer at a time and try again");
        this.queue = new WriteQueue(limits.queuedPositionsMax(), limits.queuedBytesMax());
        this.state = new BatcherState(
                queue,
                new ProposalWindow(limits.windowEntries()),
                builder,
                leadership.view(),
                limits.orphanTimeout(),
                nanoTime);
        this.burstEnded = state::wakeIfDue;
        this.thread = Threads.create("tidemark-batcher", this::run);
        leadership.watch(state::leadershipChanged);
    }

    public void start() {
        thread.start();
    }

    /** Returns the deadline for a write that arrives now. */
    public long deadlineFromNow() {
        return nanoTime.getAsLong() + limits.park().toNanos();
    }

    /** Returns the number of positions that wait to be proposed. */
    public long queuedPositions() {
        return queue.positions();
    }

    /** Returns the encoded size of the writes that wait to be proposed. */
    public long queuedBytes() {
        return queue.bytes();
    }

    /** Returns the number of entries in flight. */
    public int entriesInFlight() {
        return state.entriesInFlight();
    }

    /** Returns why a broker's write should be rejected now, before it is decoded; or null. Thread-safe. */
    public @Nullable StoreFailure overload() {
        if (queue.isFull()) {
            return busy;
        }
        return queue.bytes() >= BROKER_BYTES_MAX ? BROKERS_WAIT : null;
    }

    /** Returns for how long the oldest write in flight has been on this node, in nanoseconds; 0 if there is none. Thread-safe. */
    public long waitingNanos() {
        ProposedBatch oldest = state.oldestInFlight();
        return oldest == null ? 0 : nanoTime.getAsLong() - arrivedNanos(oldest);
    }

    /** Returns the arrival time of a batch's first write, which follows from its deadline. */
    private long arrivedNanos(ProposedBatch batch) {
        return batch.writes().get(0).deadlineNanos() - limits.park().toNanos();
    }

    /** Sets the time between two rounds of writes that may wait. Thread-safe. */
    public void spaceRounds(long nanos) {
        state.spaceRounds(nanos);
    }

    /** Queues a write and returns true, or rejects it immediately and returns false. Thread-safe. */
    public boolean submit(PendingWrite commit) {
        if (!queue.reserve(commit)) {
            commit.reject(busy);
            return false;
        }
        if (!state.add(commit)) {
            commit.reject(STOPPING);
            return false;
        }
        if (state.isIdle()) {
            afterBurst.execute(burstEnded);
        }
        return true;
    }

    /**
     * Stops proposing, and waits until no batch is in flight or the timeout expires. Called before a leadership transfer,
     * so that no entry gets an unknown outcome. Commits continue to queue.
     *
     * @return whether no batch is in flight
     */
    public boolean pause(Duration timeout) throws InterruptedException {
        return state.pause(timeout);
    }

    public void resume() {
        state.resume();
    }

    /**
     * Rejects new writes, and waits until all earlier writes have a result or the timeout expires. Without this step, busy
     * clients would always have commits in flight at {@link #close}, and their outcome would be unknown.
     */
    public boolean drain(Duration timeout) throws InterruptedException {
        return state.drain(timeout);
    }

    /** Rejects queued writes, reports an unknown outcome for those in flight, and stops the thread. */
    @Override
    public void close() {
        state.close();
        Threads.joinUninterruptibly(thread);
    }

    private void run() {
        BatcherState.Turn turn;
        do {
            turn = state.awaitTurn();
            carryOut(turn);
        } while (!turn.last());
    }

    /** Runs one turn: settles expired work and proposes at most one batch. */
    private void carryOut(BatcherState.Turn turn) {
        try {
            if (turn.last()) {
                rejectAll(turn);
            } else {
                settleAndPropose(turn);
            }
        } catch (RuntimeException | Error fault) {
            LOG.error("the batcher failed", fault);
            onFault.accept(fault);
            state.close();
        } finally {
            state.endTurn();
        }
    }

    private void settleAndPropose(BatcherState.Turn turn) {
        for (ProposedBatch batch : turn.overdue()) {
            if (!batch.isSettled()) {
                observe(batch, false);
            }
            batch.overdue();
        }
        if (turn.leadershipMoved()) {
            // Return forwarded writes immediately, even while paused or without a leader: their followers are waiting.
            queue.takeOut(commit -> !commit.origin().mayBeProposedIn(turn.view()))
                    .forEach(commit -> commit.reject(CommitBatchBuilder.OTHER_TERM));
        }
        requeue(turn.returned());
        expire(turn.view());
        if (turn.writesMax() > 0 && !queue.isEmpty()) {
            propose(turn);
        }
    }

    private void requeue(List<ProposedBatch> returned) {
        List<PendingWrite> again = new ArrayList<>();
        for (ProposedBatch batch : returned) {
            if (state.wasOvertaken(batch)) {
                batch.reject(new StoreFailure(
                        FailureKind.BUSY, "the log temporarily rejected the commit, nothing was proposed; try again"));
            } else if (batch.isAwaited()) {
                again.addAll(batch.writes());
            }
        }
        queue.putBack(again);
    }

    private void expire(Leadership.View view) {
        long now = nanoTime.getAsLong();
        String why = view.hasLeader() ? "the log accepted no commit" : "no leader or no quorum";
        while (!queue.isEmpty() && queue.head().deadlineNanos() <= now) {
            queue.take()
                    .reject(new StoreFailure(
                            FailureKind.UNAVAILABLE,
                            why + " for " + limits.park().toMillis() + " ms, nothing was proposed; try again"));
        }
    }

    private void propose(BatcherState.Turn turn) {
        Leadership.View view = turn.view();
        boolean alone = queue.head().isExclusive();
        if (alone && state.entriesInFlight() > 0) {
            return; // it reached the head during this turn, so the next turn drains the window
        }
        CommitBatchBuilder.Batch made = builder.take(queue, view, turn.writesMax());
        if (made == null) {
            return;
        }
        long now = nanoTime.getAsLong();
        ProposedBatch batch = new ProposedBatch(
                nextSequence++,
                view.term(),
                made.command(),
                made.encoded(),
                made.writes(),
                now,
                Math.max(made.deadlineNanos(), now + IN_FLIGHT_NANOS_MIN),
                view.isLeader(),
                this::settled);
        if (state.begin(batch, view, alone)) {
            (view.isLeader() ? intoOwnLog : toLeader).propose(batch);
        } else {
            queue.putBack(made.writes());
        }
    }

    private void settled(ProposedBatch batch, ProposedBatch.Outcome outcome) {
        if (!state.settled(batch, outcome)) {
            batch.reject(STOPPING);
        }
        if (outcome == ProposedBatch.Outcome.APPLIED || outcome == ProposedBatch.Outcome.UNKNOWN) {
            observe(batch, outcome == ProposedBatch.Outcome.APPLIED);
        }
    }

    /** Reports a whole batch to the observer, so that the clock is not read for each commit. */
    private void observe(ProposedBatch batch, boolean applied) {
        if (!batch.markObserved()) {
            return;
        }
        long proposedNanos = batch.proposedNanos();
        observer.completed(
                applied,
                batch.clientRequests(),
                batch.positions(),
                proposedNanos - arrivedNanos(batch),
                nanoTime.getAsLong() - proposedNanos);
    }

    private void rejectAll(BatcherState.Turn turn) {
        turn.overdue().forEach(batch -> batch.lost("this node is stopping"));
        Stream.concat(turn.returned().stream(), state.end().stream()).forEach(batch -> batch.reject(STOPPING));
        while (!queue.isEmpty()) {
            queue.take().reject(STOPPING);
        }
    }
}
