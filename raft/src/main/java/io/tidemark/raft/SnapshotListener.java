package io.tidemark.raft;

/** Receives the result of a snapshot request. */
public interface SnapshotListener {

    /**
     * Reports that a snapshot at this revision is saved and published. It includes every write applied before the
     * request.
     */
    void saved(long revision);

    /** Reports that the snapshot was not saved or not published. The previous snapshot is kept. */
    void failed(StoreFailure failure);
}
