package io.tidemark.broker.sync.port;

import io.tidemark.broker.wire.RowPage;
import io.tidemark.broker.wire.Tidemark;
import org.jspecify.annotations.Nullable;

/** The clocks, the randomness and the background work that the algorithm uses. A simulation replaces them. Thread-safe. */
public interface Environment {
    /** Returns a monotonic time in nanoseconds. */
    long nanos();

    /** Returns the wall clock. Only {@code TableMark} reads it, for the plug-ins that have no {@code Lineage}. */
    long wallMillis();

    /** Returns 64 random bits. */
    long random();

    /** Returns a random number above 0. It has 46 bits, which take nine characters in a {@code Lineage}. */
    default long newId() {
        return 1 + (random() >>> 18);
    }

    void pause(long millis);

    /** Starts to watch for the changes after a revision. The watch owns the connection. */
    Watch watch(Tidemark connection, long since);

    /** The changes that others make to this broker's positions in Tidemark. */
    interface Watch {
        /** Returns the next response, or null if none has arrived. */
        @Nullable
        RowPage poll();

        void close();
    }
}
