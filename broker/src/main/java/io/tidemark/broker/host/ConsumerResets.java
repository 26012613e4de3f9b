package io.tidemark.broker.host;

import java.util.Map;
import org.apache.rocketmq.broker.BrokerController;

/** Makes running consumers continue from a new offset, in the way that the broker uses for its own resets. Thread-safe. */
interface ConsumerResets {
    static ConsumerResets of(BrokerController controller) {
        return Members.isTrue(controller.getBrokerConfig(), "isUseServerSideResetOffset")
                ? new ServerSideResets(controller)
                : new ClientSideResets(controller);
    }

    /** Redirects the consumers of a row's queues, whose new offsets are already in the broker's table. */
    void redirect(String row, Map<Integer, Long> offsets);

    /** Whether no consumer has picked up the position's new offset yet. */
    boolean isPending(String row, int queueId);

    void cancel(String row, int queueId);

    /** Called before the broker responds to a consumer's query for an offset. */
    default void beforeQuery(String row, int queueId) {}
}
