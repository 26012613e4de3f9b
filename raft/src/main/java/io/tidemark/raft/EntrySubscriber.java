package io.tidemark.raft;

import io.tidemark.raft.start.Troubles;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.TableSummary;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Derives data of its own from a store's applied entries, as the history does. The store creates, starts and closes it. */
public interface EntrySubscriber extends AutoCloseable {

    /**
     * What a subscriber gets from its store.
     *
     * @param linearizableRead reads the table's summary linearizably
     * @param clockMillis the cluster's time, as this node estimates it
     */
    record Source(
            StoreSettings settings,
            String clusterId,
            OffsetTable table,
            Consumer<ReadListener<TableSummary>> linearizableRead,
            PeerMessages peers,
            LongSupplier clockMillis,
            Troubles troubles) {}

    /** Returns the listener for the state machine. It must work before {@link #start}. */
    AppliedEntries recorder();

    /** Starts the background work. Called once the node knows its members. */
    default void start() {}

    /** Called every few seconds after {@link #start}, on a thread that may wait for the disk. */
    default void check() {}

    /** Called after the state machine has stopped. */
    @Override
    default void close() {}
}
