package io.tidemark.broker.sync.table;

/** Receives the result of a synchronous commit. Exactly one method is called, once. Must not block. */
public interface DurabilityListener {
    /** Reports that Tidemark has stored the offset, or that of a later commit. */
    void durable();

    /** Reports a failure, with a remark that says what has become of the offset and what the sender can do. */
    void notDurable(String remark);
}
