package io.tidemark.raft;

import io.tidemark.table.TableSummary;
import io.tidemark.table.command.Command;
import java.util.concurrent.CompletableFuture;

/** Follows the state machine, to build the history. Called on the state machine thread; must neither block nor throw. */
public interface AppliedEntries {

    /** Ignores all calls. */
    AppliedEntries NONE = new AppliedEntries() {};

    /**
     * Announces an entry. The table does not include the entry yet, and may be frozen during the call.
     *
     * @param timeMillis the table's time once the entry is applied
     */
    default void beforeEntry(long index, long timeMillis) {}

    /**
     * Reports an entry that was not rejected, and that has an author, is a claim, or moved a position back or removed
     * one.
     */
    default void applied(long index, long timeMillis, Command command, EntryChanges changes) {}

    /**
     * Reports that a snapshot up to this index is about to be saved. A restart will not replay those entries.
     *
     * @return completes once their events are on disk, or have failed to get there
     */
    default CompletableFuture<?> snapshotSaving(long index) {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Reports that a restart could skip the entries up to this state, which have all been reported. Any thread may call this.
     *
     * @param durable runs once the history no longer needs a replay of those entries; never if the history is failing. Must not block
     */
    default void fileSaved(TableSummary state, Runnable durable) {
        durable.run();
    }

    /** Reports that a snapshot has replaced the table. */
    default void snapshotLoaded() {}
}
