package io.tidemark.table;

import io.tidemark.core.offset.FormatLevel;

/**
 * A summary of the table's state. Replicas at the same index have equal summaries.
 *
 * @param index the log index of the last applied command, 0 before the first
 * @param term the Raft term of that entry
 * @param timeMillis the greatest timestamp of any applied command, in milliseconds since the epoch
 * @param commands how many commands were ever applied; RocketMQ's {@code dataVersion.counter}
 * @param positions how many positions the table holds
 * @param hash the order-independent hash over all positions and claims
 * @param formatLevel the cluster's {@link FormatLevel} at this index
 */
public record TableSummary(
        long index, long term, long timeMillis, long commands, long positions, long hash, int formatLevel) {

    /** The summary of a new, empty table. */
    public static final TableSummary EMPTY = new TableSummary(0, 0, 0, 0, 0, 0);

    /** Creates a summary at the oldest format level. */
    public TableSummary(long index, long term, long timeMillis, long commands, long positions, long hash) {
        this(index, term, timeMillis, commands, positions, hash, FormatLevel.OLDEST);
    }
}
