package io.tidemark.broker.sync.table;

/** Receives the result of a synchronous commit. Exactly one method is called, once. Must not block. */
public interface CommitListener {
    void durable();

    /** Reports that the offset is in the broker's table, and that Tidemark cannot store its position. */
    default void notStorable() {
        notDurable("Tidemark cannot store the position; the broker's log has the reason");
    }

    /** Reports that the offset is in the broker's table, but is not known to be in Tidemark. */
    void notDurable(String reason);
}
