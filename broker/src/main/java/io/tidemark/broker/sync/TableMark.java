package io.tidemark.broker.sync;

import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Dates the broker's offset table, so that a new master can tell whether that table or Tidemark's copy is newer.
 *
 * <p>A master advances the <i>mark</i> once a second, and sends each mark to Tidemark after all changes that preceded it.
 * The mark is a row of the table itself. RocketMQ therefore saves it and copies it to slaves together with the offsets,
 * and it is lost if they are lost. It follows the wall clock, but never falls. Thread-safe.
 */
final class TableMark {
    static final String ROW = "TIDEMARK_MARK@CID_RMQ_SYS_TIDEMARK";

    private static final int MARK_QUEUE = 0;

    /** Present once the table has been merged with Tidemark's copy. */
    private static final int COMPLETE_QUEUE = 1;

    private final BrokerOffsets offsets;
    private final LongSupplier wallMillis;

    /** The highest mark that may be sent to Tidemark. Guarded by this object. */
    private long sendableMax = Long.MAX_VALUE;

    TableMark(BrokerOffsets offsets, LongSupplier wallMillis) {
        this.offsets = offsets;
        this.wallMillis = wallMillis;
    }

    /** Returns the mark, or 0 if the table has none. */
    long get() {
        return read(MARK_QUEUE);
    }

    /** Advances the mark, at least beyond {@code floor}. */
    synchronized void advance(long floor) {
        offsets.commit(ROW, MARK_QUEUE, Math.max(wallMillis.getAsLong(), Math.max(floor, get()) + 1));
    }

    /** Advances the mark beyond every mark that Tidemark will get from this process. */
    synchronized void advanceLocally() {
        sendableMax = get();
        advance(0);
    }

    /** Returns the mark to send to Tidemark. */
    synchronized long sendable() {
        return Math.min(get(), sendableMax);
    }

    /** Whether the table once had all of Tidemark's rows, so that a row missing from it must have been deleted. */
    boolean isComplete() {
        return read(COMPLETE_QUEUE) > 0;
    }

    synchronized void setComplete() {
        offsets.commit(ROW, COMPLETE_QUEUE, 1);
    }

    private long read(int queueId) {
        Map<Integer, Long> row = offsets.rows().get(ROW);
        return row == null ? 0 : row.getOrDefault(queueId, 0L);
    }
}
