package io.tidemark.raft.read;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.tidemark.core.offset.OffsetTable;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.StoreObserver;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.thread.Threads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets reads through once the table holds everything that was acknowledged before they came (Raft dissertation,
 * section 6.4). One thread asks one ReadIndex for all reads that wait, and reads for all of them in one go; those that
 * come meanwhile wait for the next. A read that finds no leader waits until its deadline and is then refused, never
 * answered from a table that may be stale.
 */
public final class ReadIndexGate implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReadIndexGate.class);

    /** How long one ReadIndex may take before the reads behind it are asked for anew. */
    private static final long READ_INDEX_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

    /** A read of more positions is a large one. */
    private static final int SMALL_READ_POSITIONS = 256;

    /** The pause after a ReadIndex that failed, unless leadership changes sooner. */
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Asker asker;
    private final OffsetTable table;
    private final Leadership leadership;
    private final Duration park;
    private final int positionsMax;
    private final LongSupplier nanoTime;
    private final StoreObserver observer;
    private final Consumer<Throwable> onFault;
    private final Thread thread = Threads.create("tidemark-reads", this::run);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition wakeUp = lock.newCondition();

    /** The reads that a ReadIndex is asked for until one lets them through. The gate's thread's alone. */
    private ReadRound asked = new ReadRound();

    // Guarded by lock.
    /** The reads that came since. */
    private ReadRound incoming = new ReadRound();

    private long positionsOfSmall;
    private long positionsOfLarge;
    private boolean closed;
    private long leadershipChanges;

    /** How a ReadIndex is asked for. */
    @FunctionalInterface
    public interface Asker {

        void readIndex(ReadIndexListener listener);

        static Asker of(Node node) {
            return listener -> node.readIndex(new byte[0], listener);
        }
    }

    /**
     * @param park how long a read waits before it is refused
     * @param positionsMax how many positions may be asked for by the small reads that wait, and by the large ones: those
     *     who ask for much must not have the others refused
     */
    public ReadIndexGate(
            Asker asker,
            OffsetTable table,
            Leadership leadership,
            Duration park,
            int positionsMax,
            LongSupplier nanoTime,
            StoreObserver observer,
            Consumer<Throwable> onFault) {
        this.asker = asker;
        this.table = table;
        this.leadership = leadership;
        this.park = park;
        this.positionsMax = positionsMax;
        this.nanoTime = nanoTime;
        this.observer = observer;
        this.onFault = onFault;
        leadership.watch(view -> leadershipChanged());
    }

    public void start() {
        thread.start();
    }

    /** When a read that arrives now gives up. */
    public long deadlineFromNow() {
        return nanoTime.getAsLong() + park.toNanos();
    }

    /** How many positions the reads ask for that wait. */
    public long queuedPositions() {
        lock.lock();
        try {
            return positionsOfSmall + positionsOfLarge;
        } finally {
            lock.unlock();
        }
    }

    /** Queues a read, or refuses it at once when too many wait. Any thread. */
    public void submit(PendingRead read) {
        submit(read, true);
    }

    /** Queues a read that was let through before and has to be once more, whatever else waits. Any thread. */
    public void submitAgain(PendingRead read) {
        submit(read, false);
    }

    private void submit(PendingRead read, boolean bounded) {
        StoreFailure refused = null;
        lock.lock();
        try {
            if (closed) {
                refused = stopping();
            } else if (bounded && (isLarge(read) ? positionsOfLarge : positionsOfSmall) >= positionsMax) {
                refused = new StoreFailure(
                        FailureKind.BUSY,
                        "positions waiting to be read by reads of "
                                + (isLarge(read) ? "more than " : "up to ") + SMALL_READ_POSITIONS + " reached "
                                + positionsMax + "; send fewer at a time and try again");
            } else {
                count(read, read.positions());
                incoming.add(read);
                if (incoming.size() == 1) {
                    wakeUp.signalAll();
                }
            }
        } finally {
            lock.unlock();
        }
        if (refused != null) {
            read.failed(refused);
        }
    }

    /** Refuses what waits and ends the thread. */
    @Override
    public void close() {
        takeNoMore();
        Threads.joinUninterruptibly(thread);
    }

    private void takeNoMore() {
        lock.lock();
        try {
            closed = true;
            wakeUp.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void leadershipChanged() {
        lock.lock();
        try {
            leadershipChanges++;
            wakeUp.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        try {
            while (awaitReads()) {
                if (!letThrough()) {
                    awaitRetry();
                    expire();
                }
            }
        } catch (InterruptedException e) {
            LOG.info("The read gate was interrupted and ends");
        } catch (RuntimeException | Error fault) {
            LOG.error("The read gate failed", fault);
            onFault.accept(fault);
        }
        takeNoMore();
        refuseWhere(read -> true, stopping());
    }

    /** Waits until a read waits; false once closed. */
    private boolean awaitReads() throws InterruptedException {
        lock.lock();
        try {
            while (!closed && asked.isEmpty() && incoming.isEmpty()) {
                wakeUp.await();
            }
            return !closed;
        } finally {
            lock.unlock();
        }
    }

    /** Asks for a ReadIndex and answers the reads that wait for it; false when none has let them through in time. */
    private boolean letThrough() throws InterruptedException {
        if (!leadership.view().hasLeader()) {
            return false;
        }
        if (asked.isEmpty()) {
            begin();
        }
        ask(asked);
        if (!passes(asked)) {
            return false;
        }
        asked.answer(table);
        long arrivedNanos = asked.firstDeadlineNanos() - park.toNanos();
        observer.read(asked.size(), nanoTime.getAsLong() - arrivedNanos);
        forget(asked.take(read -> true));
        return true;
    }

    private void begin() {
        lock.lock();
        try {
            asked = incoming; // who comes from now on waits for another ReadIndex
            incoming = new ReadRound();
        } finally {
            lock.unlock();
        }
    }

    private void ask(ReadRound round) {
        round.asked();
        try {
            asker.readIndex(new ReadIndexListener(status -> ended(round, status)));
        } catch (IllegalStateException e) {
            LOG.debug("The node is stopping", e);
            ended(round, new Status(RaftError.ENODESHUTDOWN, "the node is stopping"));
        }
    }

    private void ended(ReadRound round, Status status) {
        if (!status.isOk()) {
            LOG.debug("ReadIndex failed: {}", status);
        }
        round.ended(status);
        lock.lock();
        try {
            wakeUp.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits for the answer to a ReadIndex, or to one before; whether the reads may be answered now. */
    private boolean passes(ReadRound round) throws InterruptedException {
        lock.lock();
        try {
            long now = nanoTime.getAsLong();
            long until = Math.min(now + READ_INDEX_NANOS_MAX, round.firstDeadlineNanos());
            while (!closed && !round.hasPassed() && !round.hasFailed() && until > now) {
                wakeUp.awaitNanos(until - now);
                now = nanoTime.getAsLong();
            }
            return round.hasPassed() && !closed;
        } finally {
            lock.unlock();
        }
    }

    /** Waits for a leader, or when there is one a moment; until the first deadline at most. */
    private void awaitRetry() throws InterruptedException {
        lock.lock();
        try {
            long deadlineNanos = (asked.isEmpty() ? incoming : asked).firstDeadlineNanos();
            long now = nanoTime.getAsLong();
            boolean hasLeader = leadership.view().hasLeader();
            long until = hasLeader ? Math.min(deadlineNanos, now + RETRY_NANOS) : deadlineNanos;
            long changes = leadershipChanges;
            while (!closed
                    && changes == leadershipChanges
                    && until > now
                    && leadership.view().hasLeader() == hasLeader) {
                wakeUp.awaitNanos(until - now);
                now = nanoTime.getAsLong();
            }
        } finally {
            lock.unlock();
        }
    }

    private void expire() {
        long now = nanoTime.getAsLong();
        String why = leadership.view().hasLeader() ? asked.hindrance() : ReadRound.NO_QUORUM;
        StoreFailure unavailable = new StoreFailure(
                FailureKind.UNAVAILABLE,
                why + " for " + park.toMillis()
                        + " ms, nothing was read; try again, ask another node, or ask for a stale read");
        refuseWhere(read -> read.deadlineNanos() <= now, unavailable);
    }

    private void refuseWhere(Predicate<PendingRead> which, StoreFailure failure) {
        List<PendingRead> refused = asked.take(which);
        lock.lock();
        try {
            refused.addAll(incoming.take(which));
        } finally {
            lock.unlock();
        }
        forget(refused);
        refused.forEach(read -> refuse(read, failure));
    }

    /** Refuses one read; one that cannot be told must not keep the refusal from the others. */
    private static void refuse(PendingRead read, StoreFailure failure) {
        try {
            read.failed(failure);
        } catch (RuntimeException e) {
            LOG.error("A read was refused, {}, but who waits could not be told", failure, e);
        }
    }

    private void forget(List<PendingRead> reads) {
        lock.lock();
        try {
            for (PendingRead read : reads) {
                count(read, -read.positions());
            }
        } finally {
            lock.unlock();
        }
    }

    private void count(PendingRead read, int positions) {
        if (isLarge(read)) {
            positionsOfLarge += positions;
        } else {
            positionsOfSmall += positions;
        }
    }

    private static boolean isLarge(PendingRead read) {
        return read.positions() > SMALL_READ_POSITIONS;
    }

    private static StoreFailure stopping() {
        return new StoreFailure(FailureKind.UNAVAILABLE, "this node is stopping, nothing was read; ask another node");
    }
}
