package io.tidemark.broker.sync.port;

/**
 * A service of a master that works through a system topic and writes messages as it goes, such as POP retries. An old {@link
 * Cursor} writes them again. A cursor that is ahead of the log loses them. Thread-safe.
 */
public interface OwnService {
    /** Returns the service's name in a lineage: up to eight lower-case letters and digits. */
    String name();

    /** Returns a cursor for which the log already has all messages that the service had to write. */
    Cursor cursor();

    /**
     * Returns the cursor at which this broker can continue another master's work, or {@link Cursor#START}.
     *
     * @param checkpoint the end of a prefix of the log that both have, and that the other master read after its cursor
     */
    Cursor resumeAt(Cursor stored, long checkpoint);

    /** Makes the service skip the work that a cursor covers. Never moves it back. */
    void advance(Cursor cursor);

    /** Makes each later start of the service wait for {@link #release}. A service that is slow to begin need not wait. */
    default void holdStarts() {}

    /** Whether the broker has started the service, and it waits. Must be polled, because it also notices a stop. */
    default boolean isWaiting() {
        return false;
    }

    /** Lets a waiting service begin. */
    default void release() {}
}
