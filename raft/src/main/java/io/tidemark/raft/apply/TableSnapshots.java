package io.tidemark.raft.apply;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.tidemark.table.OffsetTable;

/** Saves and loads the table as Raft snapshots. Called by the state machine's thread. */
public interface TableSnapshots {

    /** Freezes the table now, writes it on another thread, and runs {@code done} exactly once. */
    void save(OffsetTable table, SnapshotWriter writer, Closure done);

    /** Replaces the table's content. If the snapshot cannot be read, reports the reason and returns false. */
    boolean load(OffsetTable table, SnapshotReader reader);
}
