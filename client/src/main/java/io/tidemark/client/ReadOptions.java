package io.tidemark.client;

import io.tidemark.core.protocol.Consistency;
import java.time.Duration;
import java.util.Optional;

/**
 * The options of a read.
 *
 * <pre>{@code
 * client.fetch(key, ReadOptions.stale().within(Duration.ofMillis(200)));
 * }</pre>
 *
 * @param consistency whether the read is linearizable or may be stale
 * @param takeOver whether the read releases positions that a reset holds; the caller must then resume from the returned
 *     offsets
 * @param deadline the total time limit, or the limit per page for a paginated read; empty for the client's deadline
 */
public record ReadOptions(Consistency consistency, boolean takeOver, Optional<Duration> deadline) {

    private static final ReadOptions LINEARIZABLE = new ReadOptions(Consistency.LINEARIZABLE, false, Optional.empty());
    private static final ReadOptions STALE = new ReadOptions(Consistency.STALE, false, Optional.empty());

    public ReadOptions {
        if (takeOver && consistency != Consistency.LINEARIZABLE) {
            throw new IllegalArgumentException("takeOver with a stale read, expected a linearizable one");
        }
        deadline.ifPresent(value -> ClientOptions.requirePositive("deadline", value));
    }

    /** Returns the default options: the read sees every commit that was acknowledged before it began. */
    public static ReadOptions linearizable() {
        return LINEARIZABLE;
    }

    /** Returns options for reading any node's local table, which may be out of date. Works without a leader. */
    public static ReadOptions stale() {
        return STALE;
    }

    /**
     * Returns a copy that also releases positions held by a reset. Such a read is retried like any other. It fails with
     * an {@link OutcomeUnknownException} if it is unknown at the deadline whether the positions were released.
     */
    public ReadOptions takingOver() {
        return new ReadOptions(consistency, true, deadline);
    }

    /** Returns a copy with this deadline. */
    public ReadOptions within(Duration time) {
        return new ReadOptions(consistency, takeOver, Optional.of(time));
    }
}
