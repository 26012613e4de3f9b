package io.tidemark.testkit.history;

import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Records clients' operations as they happen. Thread-safe; threads share one lock only while they add a row of numbers. An
 * operation that has begun and not ended has an unknown outcome, so a client that hangs leaves no gap in the history.
 *
 * <p>An operation ends once: a response that arrives after its client has given up is ignored.
 *
 * <p>Operations beyond the capacity are only counted, and the history can then no longer be checked.
 */
public final class HistoryRecorder {

    /** The number of an operation that exceeded the capacity. The methods that end an operation ignore it. */
    public static final int NOT_RECORDED = -1;

    private final int operationsMax;
    private final LongSupplier nanoTime;
    private final long start;

    /** Guarded by this, like the fields below. */
    private final History history = new History();

    private boolean finished;

    /** A recorder whose run starts now. */
    public HistoryRecorder(int operationsMax) {
        this(operationsMax, System::nanoTime);
    }

    HistoryRecorder(int operationsMax, LongSupplier nanoTime) {
        this.operationsMax = operationsMax;
        this.nanoTime = nanoTime;
        this.start = nanoTime.getAsLong();
    }

    /**
     * Records that a client is about to commit.
     *
     * @param positions at least one; each position once, with an offset that is never committed to it again
     * @return the operation's number
     */
    public synchronized int commitBegins(String client, String node, List<Position> positions) {
        requireArgument(!positions.isEmpty(), "a commit of no position, expected at least one");
        int operation = begin(client, node, OperationKind.COMMIT);
        if (operation != NOT_RECORDED) {
            positions.forEach(position -> history.slot(position.key(), position.offset()));
        }
        return operation;
    }

    /**
     * A client is about to read.
     *
     * @param kind {@link OperationKind#QUERY} or {@link OperationKind#STALE_QUERY}
     * @param keys at least one
     */
    public synchronized int queryBegins(String client, String node, OperationKind kind, List<PositionKey> keys) {
        requireArgument(kind != OperationKind.COMMIT, "a query of kind COMMIT");
        requireArgument(!keys.isEmpty(), "a query of no position, expected at least one");
        int operation = begin(client, node, kind);
        if (operation != NOT_RECORDED) {
            keys.forEach(key -> history.slot(key, History.NOTHING));
        }
        return operation;
    }

    /** The commit was acknowledged. */
    public void committed(int operation, long revision) {
        end(operation, Outcome.OK, revision, List.of());
    }

    /**
     * Records the result of a query.
     *
     * @param offsets one for each requested position, in the same order
     */
    public void completed(int operation, List<Optional<Long>> offsets, long revision) {
        end(operation, Outcome.OK, revision, offsets);
    }

    /** Records a definite error. */
    public void rejected(int operation) {
        end(operation, Outcome.REFUSED, 0, List.of());
    }

    /** Records that the client gave up, or received the response that the outcome is unknown. */
    public void outcomeUnknown(int operation) {
        end(operation, Outcome.UNKNOWN, 0, List.of());
    }

    /** Now, in nanoseconds since the run's start. */
    public long elapsedNanos() {
        return nanoTime.getAsLong() - start;
    }

    /** Returns the history so far, and ignores all later calls. */
    public synchronized History finish() {
        finished = true;
        return history;
    }

    private int begin(String client, String node, OperationKind kind) {
        if (finished || history.size() == operationsMax) {
            if (!finished) {
                history.drop(1);
            }
            return NOT_RECORDED;
        }
        return history.begin(client, node, kind, elapsedNanos());
    }

    private void end(int operation, Outcome outcome, long revision, List<Optional<Long>> offsets) {
        long now = elapsedNanos();
        synchronized (this) {
            if (finished || operation == NOT_RECORDED || history.hasEnded(operation)) {
                return;
            }
            requireArgument(revision >= 0, "revision=" + revision + ", expected at least 0");
            int slot = history.slotBegin(operation);
            boolean hasResult = outcome == Outcome.OK && !history.isCommit(operation);
            requireArgument(
                    offsets.size() == (hasResult ? history.slotEnd(operation) - slot : 0),
                    offsets.size() + " offsets, expected one for each position of a query");
            for (Optional<Long> offset : offsets) {
                history.setOffset(slot++, offset.orElse(History.NOTHING));
            }
            history.end(operation, now, outcome, revision);
        }
    }

    private static void requireArgument(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
