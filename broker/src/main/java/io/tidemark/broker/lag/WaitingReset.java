package io.tidemark.broker.lag;

import io.tidemark.broker.wire.QueueClient;
import org.jspecify.annotations.Nullable;

/**
 * A reset after which the queue's consumer has neither made progress nor been replaced. Delivery of the reset proves
 * nothing: an ordered consumer commits the new offset while its listener is still blocked in the old message. After its
 * creation, used only by the thread {@code tidemark-report}.
 */
final class WaitingReset {
    private final long target;

    /** The consumer that had the queue's backlog before the reset; null until the next pass. */
    private @Nullable QueueClient consumer;

    private long before;

    WaitingReset(long target) {
        this.target = target;
    }

    /** Takes the present offset, and the offset and consumer of the previous pass. Returns whether the reset still waits. */
    boolean observe(long offset, long previous, @Nullable QueueClient client) {
        if (consumer == null) {
            consumer = client;
            before = previous;
        }
        // Until it follows a client-side reset, the consumer commits its old offset.
        return consumer != null
                && (client == null || client.equals(consumer))
                && (offset == target || offset == before);
    }

    boolean isAt(long offset) {
        return consumer != null && offset == target;
    }
}
