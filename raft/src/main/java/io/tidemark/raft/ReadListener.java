package io.tidemark.raft;

/** Receives the result of a read of a claim, a row or a broker's unseen changes. */
public interface ReadListener<T> {

    /**
     * Delivers the result.
     *
     * @param revision the log index at which the table was read
     */
    void completed(long revision, T result);

    /** Reports that the read failed. */
    void failed(StoreFailure failure);
}
