package io.tidemark.raft;

/** A watch that was started with {@link OffsetStore#watch}. */
@FunctionalInterface
public interface Watch {

    /** Abandons the watch: no result is read for it from now on, and its listener may never be called. Thread-safe. */
    void cancel();
}
