package io.tidemark.broker.sync;

/** A request that waits for the broker's offsets. Exactly one method is called, once. Must not block. */
public interface DelayedRequest {
    void serve();

    /** Makes the client ask again later. */
    void reject();
}
