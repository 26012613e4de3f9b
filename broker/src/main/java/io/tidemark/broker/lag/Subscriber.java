package io.tidemark.broker.lag;

import java.util.Set;

/** A connected consumer that shares its group's queues, as its last heartbeat described it. Immutable. */
public final class Subscriber {
    final String clientId;
    final Set<String> topics;
    final boolean commitsEveryQueue;

    /**
     * @param topics empty if the application chooses its queues itself
     * @param commitsEveryQueue whether it commits an offset even in a queue where it has not consumed a message
     */
    public Subscriber(String clientId, Set<String> topics, boolean commitsEveryQueue) {
        this.clientId = clientId;
        this.topics = topics;
        this.commitsEveryQueue = commitsEveryQueue;
    }
}
