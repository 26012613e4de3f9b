package io.tidemark.raft.storage;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the followers that are copying a snapshot from this node. A new snapshot during a copy would drop the log
 * entries that the follower needs next, and it would have to start again. Thread-safe.
 */
public final class FollowerReads {

    private final AtomicInteger open = new AtomicInteger();

    FollowerReads() {}

    /** Whether at least one follower is copying. */
    public boolean any() {
        return open.get() > 0;
    }

    void opened() {
        open.incrementAndGet();
    }

    void closed() {
        open.decrementAndGet();
    }
}
