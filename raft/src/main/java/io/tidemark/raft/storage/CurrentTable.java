package io.tidemark.raft.storage;

import io.tidemark.table.TableSummary;
import io.tidemark.table.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Path;

/** The node's table, which can be ahead of its newest snapshot. Thread-safe. */
public interface CurrentTable {

    /** Returns the index that a snapshot taken now would reach. */
    long index();

    /** Whether the table has caught up with the log that the node had when it started. */
    boolean isReplayed();

    /** Whether a restart would replay the entries since the newest snapshot about as fast as it loads that snapshot. */
    boolean isQuickToReplay();

    /** Returns the index of the log's latest configuration. */
    long membersIndex();

    /** Writes the table in the snapshot format, and fsyncs the file. */
    Written writeTo(Path file) throws IOException;

    /**
     * Does what accompanies a snapshot, so that the node can start from this state.
     *
     * @param ready runs on any thread once such a start loses nothing, which may be never. Must not block
     */
    void prepareStartFrom(TableSummary state, Runnable ready);

    /** A file, and the state that it holds. */
    record Written(SnapshotFile file, TableSummary state) {}
}
