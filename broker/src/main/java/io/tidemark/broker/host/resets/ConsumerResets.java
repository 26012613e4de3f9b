package io.tidemark.broker.host.resets;

import io.tidemark.broker.sync.port.BrokerOffsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Makes running consumers continue from a new offset, in the way that the broker uses for its own resets. Thread-safe. */
public interface ConsumerResets {
    /** Returns a map key for a position. */
    static List<Object> key(String row, int queueId) {
        return Arrays.asList(row, queueId);
    }

    /** Redirects the consumers of a row's queues, whose new offsets are already in the broker's table. */
    void redirect(String row, Map<Integer, Long> offsets);

    /** Whether no consumer has picked up the position's new offset yet. */
    boolean isPending(String row, int queueId);

    void cancel(String row, int queueId);

    /** Called before the broker responds to a consumer's query for an offset. */
    default void beforeQuery(BrokerOffsets table, String row, int queueId) {}

    /** Called after the broker has stored a synchronous commit. */
    default void afterSynchronousCommit(String row, int queueId) {}
}
