package io.tidemark.raft.read;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.tidemark.table.OffsetTable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A group of reads that share ReadIndex requests. The round is complete as soon as any request that was sent after the
 * round started succeeds. Each request's listener refers to its round, so a late response cannot complete newer reads.
 * One thread at a time accesses the reads; any thread may report a ReadIndex result.
 */
final class ReadRound {

    /** The rejection reason that is used when the exact cause is unknown. */
    static final String NO_QUORUM = "no leader or no quorum";

    private static final Logger LOG = LoggerFactory.getLogger(ReadRound.class);

    /**
     * The number of positions to read each time the table's lock is acquired. The number is limited because holding the
     * lock blocks the state machine.
     */
    private static final int POSITIONS_AT_ONCE = 4096;

    private final List<PendingRead> reads = new ArrayList<>();

    private volatile boolean passed;

    /** Whether any ReadIndex request has failed since the most recent request was sent. */
    private volatile boolean failed;

    private volatile String hindrance = NO_QUORUM;

    // ---- The reads ----

    void add(PendingRead read) {
        reads.add(read);
    }

    int size() {
        return reads.size();
    }

    boolean isEmpty() {
        return reads.isEmpty();
    }

    /** Returns the {@link System#nanoTime} at which the oldest read times out. */
    long firstDeadlineNanos() {
        return reads.get(0).deadlineNanos();
    }

    /** Removes and returns the matching reads. */
    List<PendingRead> take(Predicate<PendingRead> which) {
        List<PendingRead> taken = new ArrayList<>();
        reads.removeIf(read -> which.test(read) && taken.add(read));
        return taken;
    }

    /** Executes all reads and delivers their results. */
    void respond(OffsetTable table) {
        int from = 0;
        while (from < reads.size()) {
            int to = from;
            int positions = 0;
            while (to < reads.size() && (to == from || positions + reads.get(to).positions() <= POSITIONS_AT_ONCE)) {
                positions += reads.get(to++).positions();
            }
            List<PendingRead> some = reads.subList(from, to);
            table.read(view -> {
                some.forEach(read -> read.read(view));
                return true;
            });
            some.forEach(read -> deliver(read, table));
            from = to;
        }
    }

    /** Delivers one result. Catches a listener's exception, so that the other reads still get their results. */
    private static void deliver(PendingRead read, OffsetTable table) {
        try {
            read.respond(table);
        } catch (RuntimeException e) {
            LOG.error("read completed, but its listener threw", e);
        }
    }

    // ---- ReadIndex requests ----

    /** Records that another ReadIndex request is being sent. */
    void asked() {
        failed = false;
    }

    /** Records the result of a ReadIndex request. */
    void ended(Status status) {
        if (status.isOk()) {
            passed = true;
        } else {
            hindrance = describe(status);
            failed = true;
        }
    }

    boolean hasPassed() {
        return passed;
    }

    boolean hasFailed() {
        return failed;
    }

    /** Returns a human-readable reason why the round has not completed. */
    String hindrance() {
        return hindrance;
    }

    private static String describe(Status failure) {
        String rejected = "the ReadIndex request failed (" + failure.getErrorMsg() + ")";
        // JRaft has no code of its own for a lagging node.
        return failure.getRaftError() == RaftError.UNKNOWN
                ? rejected + "; this node may be too far behind its leader"
                : rejected;
    }
}
