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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes log entries of commits. One thread at a time takes what has queued up while the {@link ProposalWindow} was full,
 * lets the last of equal positions count, and proposes it as one command along the route that fits: into this node's log
 * when it leads, to the leader when it follows. Without a leader commits wait until their deadline.
 *
 * <p>That is the batcher's own thread, or one that brings a few commits while it sleeps: waking it up would take longer than
 * proposing them.
 *
 * <p>Order: commits leave in the order in which they came, a batch that was returned goes back to the head, and after
 * anything but success nothing is proposed until everything under way is settled. So one connection's commits to one
 * position are applied in the order in which they arrived, across leader changes.
 *
 * <p>A {@link PendingChange} keeps its place among the commits, and is under way alone when it is exclusive: a commit behind
 * it is proposed only when the table shows what the change has done, however long that takes.
 */
public final class OffsetCommitBatcher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OffsetCommitBatcher.class);

    /** What a commit gets at least to come back from the log, however long it waited for a leader. */
    private static final long IN_FLIGHT_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(400);

    private static final StoreFailure STOPPING =
            new StoreFailure(FailureKind.UNAVAILABLE, "this node is stopping, nothing was proposed; ask another node");

    private final BatchLimits limits;
    private final CommitBatchBuilder builder;
    private final ProposalRoute intoOwnLog;
    private final ProposalRoute toLeader;
    private final LongSupplier nanoTime;
    private final StoreObserver observer;
    private final Executor afterBurst;
    private final Consumer<Throwable> onFault;
    private final WriteQueue queue;
    private final BatcherState state;
    private final Thread thread;

    /** One object, by which a burst is known to have it already. */
    private final Runnable burstEnded = this::burstEnded;

    /** Of who has the turn. */
    private long nextSequence;

    /**
     * The bounds of a batcher.
     *
     * @param windowEntries how many entries may be under way
     * @param queuedPositionsMax beyond how many waiting positions a commit is refused as busy
     * @param queuedBytesMax the same in bytes of entry
     * @param park how long a commit waits for a leader before it is refused
     * @param orphanTimeout for how long a leader that leads no longer may have been silent and still be waited for
     */
    public record BatchLimits(
            int windowEntries, long queuedPositionsMax, long queuedBytesMax, Duration park, Duration orphanTimeout) {}

    /** @param afterBurst when to look at what the calling thread brings, see {@code StoreHost} */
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
        this.queue = new WriteQueue(limits.queuedPositionsMax(), limits.queuedBytesMax());
        this.state = new BatcherState(
                queue,
                new ProposalWindow(limits.windowEntries()),
                builder,
                leadership.view(),
                limits.orphanTimeout(),
                nanoTime);
        this.thread = Threads.create("tidemark-batcher", this::run);
        leadership.watch(state::leadershipChanged);
    }

    public void start() {
        thread.start();
    }

    /** When a commit that arrives now gives up. */
    public long deadlineFromNow() {
        return nanoTime.getAsLong() + limits.park().toNanos();
    }

    /** How many positions wait to be proposed. */
    public long queuedPositions() {
        return queue.positions();
    }

    /** How many bytes of entry they take. */
    public long queuedBytes() {
        return queue.bytes();
    }

    /** How many entries are proposed and not settled. */
    public int entriesUnderWay() {
        return state.entriesUnderWay();
    }

    /** Queues a commit or a change, or refuses it at once when a bound is reached, and says which. Any thread. */
    public boolean submit(PendingWrite commit) {
        if (!queue.reserve(commit)) {
            commit.refuse(new StoreFailure(
                    FailureKind.BUSY,
                    "positions waiting reached queuedCommitsMax=" + limits.queuedPositionsMax() + " or queuedBytesMax="
                            + limits.queuedBytesMax() + ", nothing was proposed; send fewer at a time and try again"));
            return false;
        }
        if (!state.add(commit)) {
            commit.refuse(STOPPING);
            return false;
        }
        if (state.isIdle()) {
            afterBurst.execute(burstEnded);
        }
        return true;
    }

    /**
     * Stops proposing, and waits until nothing is under way or the time is up: before leadership is handed over, so
     * that no entry is caught between two leaders. Commits go on queueing.
     *
     * @return whether the window is empty
     */
    public boolean pause(Duration timeout) throws InterruptedException {
        return state.pause(timeout);
    }

    public void resume() {
        state.resume();
    }

    /**
     * Refuses what comes from now on, and waits until every commit that came before is answered, or the time is up.
     * Otherwise clients that go on would have some under way whenever this is closed, and be told that the outcome of
     * those is unknown.
     */
    public boolean drain(Duration timeout) throws InterruptedException {
        return state.drain(timeout);
    }

    /** Refuses what waits, tells what is under way that its outcome is unknown, and ends the thread. */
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

    private void burstEnded() {
        BatcherState.Turn turn = state.takeQuickTurn();
        if (turn != null) {
            carryOut(turn);
        }
    }

    /** Proposes one batch, and settles what its time has come for. */
    private void carryOut(BatcherState.Turn turn) {
        try {
            if (turn.last()) {
                refuseAll(turn);
            } else {
                settleAndPropose(turn);
            }
        } catch (RuntimeException | Error fault) {
            LOG.error("The batcher failed", fault);
            onFault.accept(fault);
            state.close();
        } finally {
            state.endTurn();
        }
    }

    private void settleAndPropose(BatcherState.Turn turn) {
        turn.overdue().forEach(ProposedBatch::overdue);
        if (turn.leadershipMoved()) {
            // At once, also while this node is paused or knows no leader: who sent them waits for it.
            queue.takeOut(commit -> !commit.origin().mayBeProposedIn(turn.view()))
                    .forEach(commit -> commit.refuse(CommitBatchBuilder.OTHER_TERM));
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
                batch.refuse(new StoreFailure(
                        FailureKind.BUSY, "the log refused the commit for a moment, nothing was proposed; try again"));
            } else if (batch.isAwaited()) {
                again.addAll(batch.writes());
            }
        }
        queue.putBack(again);
    }

    private void expire(Leadership.View view) {
        long now = nanoTime.getAsLong();
        String why = view.hasLeader() ? "the log took no commit" : "no leader or no quorum";
        while (!queue.isEmpty() && queue.head().deadlineNanos() <= now) {
            queue.take()
                    .refuse(new StoreFailure(
                            FailureKind.UNAVAILABLE,
                            why + " for " + limits.park().toMillis() + " ms, nothing was proposed; try again"));
        }
    }

    private void propose(BatcherState.Turn turn) {
        Leadership.View view = turn.view();
        boolean alone = queue.head().isExclusive();
        if (alone && state.entriesUnderWay() > 0) {
            return; // it came to the head in this turn; the next one drains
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
                alone && view.isLeader(),
                this::settled);
        if (state.begin(batch, view, alone)) {
            (view.isLeader() ? intoOwnLog : toLeader).propose(batch);
        } else {
            queue.putBack(made.writes());
        }
    }

    private void settled(ProposedBatch batch, ProposedBatch.Outcome outcome) {
        if (!state.settled(batch, outcome)) {
            batch.refuse(STOPPING);
        }
        if (outcome == ProposedBatch.Outcome.APPLIED || outcome == ProposedBatch.Outcome.UNKNOWN) {
            observe(batch, outcome == ProposedBatch.Outcome.APPLIED);
        }
    }

    /** Tells the observer of a whole batch at once: the clock is read here and nowhere for a single commit. */
    private void observe(ProposedBatch batch, boolean applied) {
        long proposedNanos = batch.proposedNanos();
        // Its deadline tells when the first one came.
        long arrivedNanos =
                batch.writes().get(0).deadlineNanos() - limits.park().toNanos();
        observer.answered(
                applied,
                batch.clientRequests(),
                batch.positions(),
                proposedNanos - arrivedNanos,
                nanoTime.getAsLong() - proposedNanos);
    }

    private void refuseAll(BatcherState.Turn turn) {
        turn.overdue().forEach(batch -> batch.lost("this node is stopping"));
        Stream.concat(turn.returned().stream(), state.end().stream()).forEach(batch -> batch.refuse(STOPPING));
        while (!queue.isEmpty()) {
            queue.take().refuse(STOPPING);
        }
    }
}
