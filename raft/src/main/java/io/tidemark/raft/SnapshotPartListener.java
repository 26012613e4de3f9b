package io.tidemark.raft;

/** Receives a part of a snapshot file. */
public interface SnapshotPartListener {

    /**
     * Delivers one part.
     *
     * @param revision the snapshot's log index, which identifies it in requests for further parts
     * @param fileBytes the length of the whole file
     * @param part the bytes; the next part starts directly after them
     */
    void read(long revision, long fileBytes, byte[] part);

    /** Reports that the part could not be read. */
    void failed(StoreFailure failure);
}
