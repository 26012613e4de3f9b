package io.tidemark.history.store;

import io.tidemark.raft.FailureKind;
import io.tidemark.raft.ReadListener;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.thread.Threads;
import io.tidemark.table.TableSummary;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs reads of the history on its own threads, once the writer has caught up with the table. Thread-safe. */
final class HistoryReads implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HistoryReads.class);

    private static final int WAITING_MAX = 64;

    /** How long a read waits for a thread and for the writer. A node must respond within 3 s. */
    private static final Duration TIMEOUT = Duration.ofMillis(2_500);

    private final HistoryWriter writer;
    private final Consumer<ReadListener<TableSummary>> linearizableRead;
    private final Semaphore permits = new Semaphore(WAITING_MAX);
    private final ExecutorService threads = Threads.pool("tidemark-history-reads", 2);

    /** A read's failure that the caller must be told about. */
    static final class Failure extends Exception {

        private static final long serialVersionUID = 1;

        private final FailureKind kind;

        Failure(FailureKind kind, String remark) {
            super(remark);
            this.kind = kind;
        }
    }

    /** The work of a read, which may block. */
    @FunctionalInterface
    interface Job<T> {
        T run(Access access) throws Failure;
    }

    /** Reads a store through a view. */
    @FunctionalInterface
    interface Read<T> {
        T from(HistoryStore store, HistoryView view) throws RocksDBException;
    }

    HistoryReads(HistoryWriter writer, Consumer<ReadListener<TableSummary>> linearizableRead) {
        this.writer = writer;
        this.linearizableRead = linearizableRead;
    }

    /** Runs a job after a linearizable read of the table. */
    <T> void submit(Job<T> job, ReadListener<T> listener) {
        if (!permits.tryAcquire()) {
            listener.failed(
                    new StoreFailure(FailureKind.BUSY, WAITING_MAX + " history reads are already waiting; try again"));
            return;
        }
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        linearizableRead.accept(new ReadListener<>() {
            @Override
            public void completed(long revision, TableSummary table) {
                try {
                    threads.execute(() -> run(job, new Access(Mark.of(table), deadlineNanos), listener));
                } catch (RejectedExecutionException e) {
                    LOG.debug("rejecting a history read: the node is stopping", e);
                    failed(new StoreFailure(FailureKind.UNAVAILABLE, "this node is stopping"));
                }
            }

            @Override
            public void failed(StoreFailure failure) {
                permits.release();
                listener.failed(failure);
            }
        });
    }

    private <T> void run(Job<T> job, Access access, ReadListener<T> listener) {
        T result;
        try {
            result = job.run(access);
        } catch (Failure e) {
            listener.failed(new StoreFailure(e.kind, String.valueOf(e.getMessage())));
            return;
        } catch (RuntimeException e) {
            LOG.error("a history read has failed", e);
            listener.failed(new StoreFailure(FailureKind.REFUSED, "internal error in a history read: " + e));
            return;
        } finally {
            permits.release();
        }
        listener.completed(access.now.index(), result);
    }

    /** One job's access to the store. */
    final class Access {

        private final long deadlineNanos;
        private Mark now;

        private Access(Mark now, long deadlineNanos) {
            this.now = now;
            this.deadlineNanos = deadlineNanos;
        }

        /** Reads at the state of the linearizable read. */
        <T> T read(Read<T> read) throws Failure {
            return readAt(now, read);
        }

        /** Reads at a state that the table has had since the linearizable read. */
        <T> T readAt(Mark state, Read<T> read) throws Failure {
            now = state;
            HistoryRecorder recorder = writer.recorder();
            if (!recorder.hasSeen(state)) {
                throw new Failure(FailureKind.UNAVAILABLE, "this node is installing a snapshot; try again");
            }
            recorder.startIfIdle();
            HistoryStore store = waitFor(writer.call(open -> {})).orElseThrow(HistoryReads::notOpen);
            return readStore(store, state, read);
        }

        private <T> T readStore(HistoryStore store, Mark state, Read<T> read) throws Failure {
            try {
                return store.read(state, view -> read.from(store, view)).orElseThrow(HistoryReads::notOpen);
            } catch (RocksDBException e) {
                writer.readFailed(store, e);
                throw notOpen();
            }
        }

        /**
         * Waits until the state machine has passed the last entry of the linearizable read to the writer. The table
         * can show an entry just before that happens, but a later linearizable read waits for the whole entry.
         */
        void awaitLastEntry() throws Failure {
            CompletableFuture<Optional<StoreFailure>> outcome = new CompletableFuture<>();
            linearizableRead.accept(new ReadListener<>() {
                @Override
                public void completed(long revision, TableSummary table) {
                    outcome.complete(Optional.empty());
                }

                @Override
                public void failed(StoreFailure failure) {
                    outcome.complete(Optional.of(failure));
                }
            });
            Optional<StoreFailure> failure = waitFor(outcome);
            if (failure.isPresent()) {
                throw new Failure(failure.get().kind(), failure.get().remark());
            }
        }

        private <T> T waitFor(CompletableFuture<T> result) throws Failure {
            try {
                return result.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException | ExecutionException e) {
                LOG.debug("a history read has timed out", e);
                throw new Failure(
                        FailureKind.UNAVAILABLE,
                        "this node's history did not catch up within " + TIMEOUT.toMillis() + " ms; try again");
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new Failure(FailureKind.UNAVAILABLE, "this node is stopping");
            }
        }
    }

    private static Failure notOpen() {
        return new Failure(
                FailureKind.UNAVAILABLE,
                "this node's history store has failed or lacks disk space, see 'tidemark cluster status'; try again, or ask another node");
    }

    @Override
    public void close() {
        threads.shutdown();
    }
}
