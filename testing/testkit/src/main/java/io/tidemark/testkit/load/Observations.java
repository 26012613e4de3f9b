package io.tidemark.testkit.load;

import io.tidemark.client.OutcomeUnknownException;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.testkit.history.History;
import io.tidemark.testkit.history.HistoryRecorder;
import io.tidemark.testkit.history.MonotoneChecker;
import io.tidemark.testkit.history.OperationKind;
import io.tidemark.testkit.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Records what the clients of one round see: the history, its running monotone check, and the error messages. Thread-safe.
 */
public final class Observations {

    private final HistoryRecorder recorder;
    private final MonotoneChecker monotone = new MonotoneChecker();
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong completed = new AtomicLong();

    /** Guarded by this. */
    private final List<ClientError> errors = new ArrayList<>();

    /** Starts a round with a capacity of {@code operationsMax} operations. */
    public Observations(int operationsMax) {
        recorder = new HistoryRecorder(operationsMax);
    }

    /** A commit to one node. */
    @FunctionalInterface
    interface Commit {
        /** Returns its revision. */
        long send() throws TidemarkException;
    }

    /** The offsets that were read, and the revision of the read. */
    record Read(List<Optional<Long>> offsets, long revision) {}

    /** A query to one node. */
    @FunctionalInterface
    interface Query {
        Read send() throws TidemarkException;
    }

    /** Now, in nanoseconds since the round began. */
    public long elapsedNanos() {
        return recorder.elapsedNanos();
    }

    /** Returns the number of commits acknowledged so far. */
    public long acknowledged() {
        return acknowledged.get();
    }

    /** Returns the number of linearizable queries that have succeeded so far. */
    public long completed() {
        return completed.get();
    }

    /** Returns all errors so far, both rejections and unknown outcomes, in the order in which clients received them. */
    public synchronized List<ClientError> errors() {
        return List.copyOf(errors);
    }

    /** Returns the round's running check. */
    public MonotoneChecker monotone() {
        return monotone;
    }

    /** Returns the history, and ignores all later results. */
    public History finish() {
        return recorder.finish();
    }

    /** Sends a commit and records its outcome. */
    void commit(String client, String node, List<Position> positions, Commit commit) throws TidemarkException {
        monotone.commitBegins(client, positions);
        int operation = recorder.commitBegins(client, node, positions);
        Outcome outcome = Outcome.UNKNOWN;
        try {
            long revision = commit.send();
            recorder.committed(operation, revision);
            outcome = Outcome.OK;
            acknowledged.incrementAndGet();
        } catch (OutcomeUnknownException e) {
            recorder.outcomeUnknown(operation);
            failed(client, node, OperationKind.COMMIT, e);
            throw e;
        } catch (TidemarkException e) {
            recorder.rejected(operation);
            outcome = Outcome.REFUSED;
            failed(client, node, OperationKind.COMMIT, e);
            throw e;
        } finally {
            monotone.commitEnded(operation, positions, outcome);
        }
    }

    /** Sends a query and records its result. */
    void query(String client, String node, Consistency consistency, List<PositionKey> keys, Query query)
            throws TidemarkException {
        OperationKind kind = consistency == Consistency.STALE ? OperationKind.STALE_QUERY : OperationKind.QUERY;
        MonotoneChecker.ReadMark mark = monotone.queryBegins(kind, keys);
        int operation = recorder.queryBegins(client, node, kind, keys);
        try {
            Read read = query.send();
            recorder.completed(operation, read.offsets(), read.revision());
            monotone.completed(operation, mark, read.offsets());
            if (kind == OperationKind.QUERY) {
                completed.incrementAndGet();
            }
        } catch (TidemarkException e) {
            recorder.rejected(operation);
            failed(client, node, kind, e);
            throw e;
        }
    }

    /** Records that a client sends a commit, and a read of the same position without waiting for the commit's response. */
    Pipelined pipeline(String client, String node, Position position) {
        return new Pipelined(client, node, position);
    }

    /** A commit and the read behind it. Closing it ends both: without a result the commit is unknown and the read has failed. */
    final class Pipelined implements AutoCloseable {

        private final List<Position> positions;
        private final int commit;
        private final MonotoneChecker.ReadMark mark;
        private final int read;
        private Outcome outcome = Outcome.UNKNOWN;

        private Pipelined(String client, String node, Position position) {
            List<PositionKey> keys = List.of(position.key());
            positions = List.of(position);
            monotone.commitBegins(client, positions);
            commit = recorder.commitBegins(client, node, positions);
            mark = monotone.queryBegins(OperationKind.QUERY, keys);
            read = recorder.queryBegins(client, node, OperationKind.QUERY, keys);
        }

        void committed(long revision) {
            recorder.committed(commit, revision);
            outcome = Outcome.OK;
        }

        void commitRejected() {
            recorder.rejected(commit);
            outcome = Outcome.REFUSED;
        }

        void read(Optional<Long> offset, long revision) {
            recorder.completed(read, List.of(offset), revision);
            monotone.completed(read, mark, List.of(offset));
        }

        /** The recorder ignores the second end of an operation. */
        @Override
        public void close() {
            recorder.outcomeUnknown(commit);
            recorder.rejected(read);
            monotone.commitEnded(commit, positions, outcome);
        }
    }

    private synchronized void failed(String client, String node, OperationKind kind, TidemarkException failure) {
        errors.add(new ClientError(elapsedNanos(), client, node, kind, failure));
    }
}
