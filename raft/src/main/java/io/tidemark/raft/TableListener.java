package io.tidemark.raft;

import io.tidemark.table.FrozenOffsets;

/** Receives the result of a read of the whole table. */
public interface TableListener {

    /** Delivers the table. The index in its summary is the revision. */
    void completed(FrozenOffsets table);

    /** Reports that the read failed. */
    void failed(StoreFailure failure);
}
