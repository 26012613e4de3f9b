package io.tidemark.raft;

/** A watch that was started with {@link OffsetStore#watch}. */
@FunctionalInterface
public interface Watch {

    /** Ends the wait, so that the listener is called soon. Does nothing after the watch has ended. Thread-safe. */
    void cancel();
}
