package io.tidemark.server.request;

import io.tidemark.core.protocol.ErrorKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Gives one connection read-your-writes consistency: a read starts only after the writes that arrived before it have
 * completed. The read is linearizable, so it then sees those writes on any node. Writes never wait, and a read never
 * waits for a write that arrived after it. Confined to the connection's event loop.
 *
 * <p>A rejected write is not applied, so the reads after it normally proceed. There are two exceptions: the write found
 * no leader, or the write's outcome is unknown. The reads that wait for such a write are rejected. They might miss the
 * write, and waiting for a leader a second time would take longer than the client's timeout.
 */
public final class ReadBarrier {

    /** Longest time that a read waits, in ms. RocketMQ's clients time out after 5 s. */
    public static final int WAIT_MILLIS_MAX = 3_000;

    /** Heap that the waiting reads of all connections may hold together, in bytes. */
    public static final int NODE_BYTES_MAX = 32 << 20;

    /** Estimated heap of a waiting read in addition to its frame, in bytes. */
    private static final int READ_OVERHEAD_BYTES = 512;

    private final ScheduledExecutorService eventLoop;
    private final Semaphore nodeBytes;

    /**
     * Segments that accept no more writes because a read arrived after them, oldest first. Invariant: the oldest
     * segment has a write in flight.
     */
    private final Deque<Segment> ended = new ArrayDeque<>();

    /** The writes that arrived after the most recent read that had to wait. */
    private Segment current = new Segment();

    /**
     * Creates the barrier of one connection.
     *
     * @param nodeBytes one permit for each byte that waiting reads may hold; shared by all connections
     */
    public ReadBarrier(ScheduledExecutorService eventLoop, Semaphore nodeBytes) {
        this.eventLoop = eventLoop;
        this.nodeBytes = nodeBytes;
    }

    /** Consecutive writes, and the reads that directly follow them. */
    static final class Segment {
        private final List<WaitingRead> reads = new ArrayList<>();
        private int openWrites;
    }

    /** Returns whether a read that arrives now has to wait. */
    public boolean hasOpenWrites() {
        return current.openWrites > 0 || !ended.isEmpty();
    }

    /** Makes later reads wait until this write is passed to {@link #completed}. */
    public void addWrite(RequestExchange write) {
        current.openWrites++;
        write.joinSegment(current);
    }

    /**
     * Runs {@code start} once the writes in flight complete. Rejects the read instead if waiting reads already hold too
     * much memory, if the wait times out, or in the cases that the class comment describes. Requires
     * {@link #hasOpenWrites}.
     */
    public void addRead(RequestExchange read, Runnable start) {
        int bytes = read.frameBytes() + READ_OVERHEAD_BYTES;
        if (!nodeBytes.tryAcquire(bytes)) {
            read.fail(ErrorKind.BUSY, "too many reads are waiting for earlier commits on their connections; try again");
            return;
        }
        if (current.openWrites > 0) {
            ended.add(current);
            current = new Segment();
        }
        ended.getLast().reads.add(new WaitingRead(read, start, bytes));
    }

    /**
     * Records that a request has completed. Must be called for every request. If the request is a write, starts the
     * reads that have no other write left to wait for.
     */
    public void completed(RequestExchange exchange) {
        Segment segment = exchange.segment();
        if (segment == null) {
            return;
        }
        segment.openWrites--;
        ErrorKind error = exchange.error();
        if (error == ErrorKind.UNAVAILABLE || error == ErrorKind.OUTCOME_UNKNOWN) {
            rejectReadsFrom(segment, error);
        }
        while (!ended.isEmpty() && ended.getFirst().openWrites == 0) {
            ended.removeFirst().reads.forEach(WaitingRead::start);
        }
    }

    private void rejectReadsFrom(Segment first, ErrorKind error) {
        boolean behind = false;
        for (Segment segment : ended) {
            behind |= segment == first;
            if (behind) {
                segment.reads.forEach(read -> read.reject("ended with " + error));
                segment.reads.clear();
            }
        }
    }

    /** A waiting read. It is either started or rejected, exactly once. */
    private final class WaitingRead {

        private final RequestExchange exchange;
        private final int bytes;
        private final Future<?> timeout;

        /**
         * The action that starts the read. It references the request's content, so it is set to null when the wait is
         * over.
         */
        private @Nullable Runnable start;

        WaitingRead(RequestExchange exchange, Runnable start, int bytes) {
            this.exchange = exchange;
            this.start = start;
            this.bytes = bytes;
            this.timeout = eventLoop.schedule(this::expire, WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS);
        }

        void start() {
            Runnable action = endWait();
            if (action != null) {
                action.run();
            }
        }

        void reject(String reason) {
            if (endWait() != null) {
                exchange.fail(
                        ErrorKind.UNAVAILABLE,
                        "an earlier commit on this connection " + reason + ", so the read might miss it; try again");
            }
        }

        private void expire() {
            reject("is still undecided after " + WAIT_MILLIS_MAX + " ms");
        }

        private @Nullable Runnable endWait() {
            Runnable action = start;
            if (action != null) {
                start = null;
                timeout.cancel(false);
                nodeBytes.release(bytes);
            }
            return action;
        }
    }
}
