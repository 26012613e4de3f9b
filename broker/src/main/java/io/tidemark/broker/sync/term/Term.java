package io.tidemark.broker.sync.term;

import io.tidemark.broker.sync.forecast.Rehearsal;
import io.tidemark.broker.sync.report.Status;
import org.jspecify.annotations.Nullable;

/**
 * The plug-in's work while the broker has one {@code Role}. The thread {@code tidemark-sync} calls {@link #step} until the
 * term ends, and then {@link #finish}. The other methods are thread-safe.
 */
public interface Term {
    /** Does the next piece of work, which may wait for Tidemark. Returns how long to pause afterwards, in milliseconds. */
    long step();

    /** Makes a {@link #step} that is waiting for Tidemark return. */
    void abort();

    /**
     * Releases the term's resources.
     *
     * @param flush whether to try to send the remaining changes first
     */
    void finish(boolean flush);

    Status status();

    ServedOffsets served();

    /** Returns the standby that a following master term starts from, if there is one. */
    @Nullable
    Standby standby();

    /** Prepares the table for a commit or reset that a client is about to make in a row. */
    void beforeChange(String row);

    /** Reports that the broker is about to save its table. */
    void saved();

    /** Rehearses this broker's next promotion or restart. Compares the whole table. */
    void rehearse(Rehearsal rehearsal);
}
