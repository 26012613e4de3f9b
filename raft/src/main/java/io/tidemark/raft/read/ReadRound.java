package io.tidemark.raft.read;

import com.alipay.sofa.jraft.Status;
import io.tidemark.core.offset.OffsetTable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads that are let through together, by any ReadIndex that was asked for since they came. Its listener holds the
 * round, so that a late answer finds its reads and no others. One thread at a time owns the reads; any may tell how a
 * ReadIndex ended.
 */
final class ReadRound {

    /** Why reads are refused unless something else is known. */
    static final String NO_QUORUM = "no leader or no quorum";

    private static final Logger LOG = LoggerFactory.getLogger(ReadRound.class);

    /** How many positions are read before the table is given back to the state machine, which waits meanwhile. */
    private static final int POSITIONS_AT_ONCE = 4096;

    private final List<PendingRead> reads = new ArrayList<>();

    private volatile boolean passed;

    /** Whether a ReadIndex has failed since one was asked for last. */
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

    /** When the read that came first gives up, on {@link System#nanoTime}'s scale. */
    long firstDeadlineNanos() {
        return reads.get(0).deadlineNanos();
    }

    /** Takes those out. */
    List<PendingRead> take(Predicate<PendingRead> which) {
        List<PendingRead> taken = new ArrayList<>();
        reads.removeIf(read -> which.test(read) && taken.add(read));
        return taken;
    }

    /** Reads for all of them, and answers them. */
    void answer(OffsetTable table) {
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
            some.forEach(read -> tell(read, table));
            from = to;
        }
    }

    /** Answers one read; one that cannot be told must not keep the answer from the others. */
    private static void tell(PendingRead read, OffsetTable table) {
        try {
            read.answer(table);
        } catch (RuntimeException e) {
            LOG.error("A read was let through, but who waits could not be told", e);
        }
    }

    // ---- The ReadIndexes ----

    /** Another ReadIndex is asked for. */
    void asked() {
        failed = false;
    }

    /** One of them has ended. */
    void ended(Status status) {
        if (status.isOk()) {
            passed = true;
        } else {
            hindrance = inWords(status);
            failed = true;
        }
    }

    boolean hasPassed() {
        return passed;
    }

    boolean hasFailed() {
        return failed;
    }

    /** Why the reads have not been let through, for people. */
    String hindrance() {
        return hindrance;
    }

    private static String inWords(Status failure) {
        String refused = "the leader let no read through (" + failure.getErrorMsg() + ")";
        // Only JRaft's words tell that the node itself lags behind; the code is that of other failures, too.
        return refused.contains("maxReadIndexLag") ? "this node was too far behind its leader" : refused;
    }
}
