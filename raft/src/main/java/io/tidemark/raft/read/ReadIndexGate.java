package io.tidemark.raft.read;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.StoreObserver;
import io.tidemark.raft.cluster.Leadership;
import io.tidemark.raft.thread.Threads;
import io.tidemark.table.OffsetTable;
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
 * Delays linearizable reads until the table includes every write acknowledged before they arrived (Raft dissertation,
 * section 6.4). One thread sends a single ReadIndex request for all waiting reads and then serves them together. Reads
 * that arrive meanwhile wait for the next request. Without a leader, a read waits until its deadline and then fails. A
 * read is never served from a table that may be stale.
 */
public final class ReadIndexGate implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReadIndexGate.class);

    /** Timeout of one ReadIndex request. When it expires, the gate sends another request for the same reads. */
    private static final long READ_INDEX_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

    /** The maximum number of positions in a small read. Small and large reads have separate queue limits. */
    private static final int SMALL_READ_POSITIONS = 256;

    /** The delay before a failed ReadIndex is retried, unless leadership changes sooner. */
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

    /** The current round: the reads for which a ReadIndex request has been sent. Accessed only by the gate's thread. */
    private ReadRound asked = new ReadRound();

    // Guarded by lock.
    /** The reads that arrived after the current round started. */
    private ReadRound incoming = new ReadRound();

    private long positionsOfSmall;
    private long positionsOfLarge;
    private boolean closed;
    private long leadershipChanges;

    /** Sends a ReadIndex request. */
    @FunctionalInterface
    public interface Asker {

        void readIndex(ReadIndexListener listener);

        static Asker of(Node node) {
            return listener -> node.readIndex(new byte[0], listener);
        }
    }

    /**
     * Creates the gate.
     *
     * @param park how long a read waits before it is rejected
     * @param positionsMax the limit on positions requested by waiting reads. It applies separately to small and large
     *     reads, so that large reads cannot crowd out small ones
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

    /** Returns the deadline for a read that arrives now. */
    public long deadlineFromNow() {
        return nanoTime.getAsLong() + park.toNanos();
    }

    /** Returns the number of positions requested by waiting reads. */
    public long queuedPositions() {
        lock.lock();
        try {
            return positionsOfSmall + positionsOfLarge;
        } finally {
            lock.unlock();
        }
    }

    /** Queues a read, or rejects it immediately if the queue is full. Thread-safe. */
    public void submit(PendingRead read) {
        submit(read, true);
    }

    /** Queues an already admitted read for another ReadIndex, ignoring the queue limit. Thread-safe. */
    public void submitAgain(PendingRead read) {
        submit(read, false);
    }

    private void submit(PendingRead read, boolean bounded) {
        StoreFailure rejected = null;
        lock.lock();
        try {
            if (closed) {
                rejected = stopping();
            } else if (bounded && (isLarge(read) ? positionsOfLarge : positionsOfSmall) >= positionsMax) {
                rejected = new StoreFailure(
                        FailureKind.BUSY,
                        "too many reads are waiting: the positions requested by reads of "
                                + (isLarge(read) ? "more than " : "up to ") + SMALL_READ_POSITIONS
                                + " positions reached "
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
        if (rejected != null) {
            read.failed(rejected);
        }
    }

    /** Rejects all waiting reads and stops the thread. */
    @Override
    public void close() {
        stopAccepting();
        Threads.joinUninterruptibly(thread);
    }

    private void stopAccepting() {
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
                if (!serveRound()) {
                    awaitRetry();
                    expire();
                }
            }
        } catch (InterruptedException e) {
            LOG.info("the read thread was interrupted and exits");
        } catch (RuntimeException | Error fault) {
            LOG.error("the read thread failed", fault);
            onFault.accept(fault);
        }
        stopAccepting();
        rejectWhere(read -> true, stopping());
    }

    /** Blocks until there is a read to serve. Returns false once the gate is closed. */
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

    /**
     * Requests a ReadIndex and serves the current round. Returns false if there is no leader. Also returns false if the
     * request fails or times out.
     */
    private boolean serveRound() throws InterruptedException {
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
        asked.respond(table);
        long arrivedNanos = asked.firstDeadlineNanos() - park.toNanos();
        observer.read(asked.size(), nanoTime.getAsLong() - arrivedNanos);
        forget(asked.take(read -> true));
        return true;
    }

    private void begin() {
        lock.lock();
        try {
            asked = incoming; // reads that arrive from now on need a later ReadIndex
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
            LOG.debug("the node is stopping", e);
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

    /**
     * Waits until any of the round's ReadIndex requests completes. Also stops waiting on a timeout or when the gate
     * closes. Returns true if it is now safe to serve the round's reads.
     */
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

    /**
     * Waits before the next ReadIndex attempt. If there is no leader, waits until there is a leader. Otherwise waits
     * for the retry delay. Never waits past the oldest read's deadline.
     */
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
        rejectWhere(read -> read.deadlineNanos() <= now, unavailable);
    }

    private void rejectWhere(Predicate<PendingRead> which, StoreFailure failure) {
        List<PendingRead> rejected = asked.take(which);
        lock.lock();
        try {
            rejected.addAll(incoming.take(which));
        } finally {
            lock.unlock();
        }
        forget(rejected);
        rejected.forEach(read -> reject(read, failure));
    }

    /** Rejects one read. Catches a listener's exception, so that the other reads still get their rejection. */
    private static void reject(PendingRead read, StoreFailure failure) {
        try {
            read.failed(failure);
        } catch (RuntimeException e) {
            LOG.error("read failed with {}, and its listener threw", failure, e);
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
