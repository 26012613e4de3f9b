package io.tidemark.broker.lag;

import java.util.Map;

/** A connected consumer, as its last heartbeat described it. Immutable. */
public final class Subscriber {
    /** How a consumer keeps its progress. */
    public enum Style {
        /** A push or POP consumer, whose offsets move with its requests for messages. */
        PUSH,
        /** A pull or lite pull consumer, whose application or timer commits. */
        PULL,
        BROADCASTING
    }

    final String clientId;
    public final Style style;

    /** By topic, with equal text for equal filters. Empty if the application chooses its queues itself. */
    public final Map<String, String> filters;

    /** Whether it commits an offset even in a queue where it has not consumed a message. */
    final boolean commitsEveryQueue;

    public Subscriber(String clientId, Style style, Map<String, String> filters, boolean commitsEveryQueue) {
        this.clientId = clientId;
        this.style = style;
        this.filters = filters;
        this.commitsEveryQueue = commitsEveryQueue;
    }
}
