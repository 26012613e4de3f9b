package io.tidemark.broker.sync.port;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The broker's own offset table. Rows are named {@code topic@group}. Thread-safe. */
public interface BrokerOffsets {
    /** Returns the live table, which the broker's threads keep changing. It is always the same map. The caller must not modify it. */
    Map<String, ? extends Map<Integer, Long>> rows();

    /** Finds a position's offset in a table or in a copy of it. */
    interface Lookup {
        @Nullable
        Long get(String row, int queueId);
    }

    /** Lets one reader skip the table's idle rows. Not thread-safe. */
    interface Changes {
        /** Returns at least the rows that have changed since the last call. Returns null if any row may have changed, come or gone. */
        @Nullable
        Set<String> take();
    }

    /** Follows the changes from now on. */
    default Changes changes() {
        return () -> null;
    }

    /** Sets an offset as a consumer's commit would. */
    void commit(String row, int queueId, long offset);

    /** Replaces the plug-in's own row as a whole, and returns true, if it still has the expected content. */
    boolean replace(String row, @Nullable Map<Integer, Long> expected, Map<Integer, Long> next);

    /** Returns the names of the rows that RocketMQ has copied from another broker since the last call. */
    Set<String> takeCopied();

    /** Removes a row, and the resets that RocketMQ has assigned in it. */
    void remove(String row);

    /** Writes the table to the broker's disk now. */
    void persist();

    /** Writes the commits that have been made on this broker to its disk now. */
    void flush();
}
