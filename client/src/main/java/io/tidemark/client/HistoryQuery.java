package io.tidemark.client;

import io.tidemark.core.offset.RowKey;
import java.time.Instant;

/**
 * Selects a part of one group's or one broker's history. Immutable.
 *
 * <pre>{@code
 * HistoryQuery.ofGroup("billing").ofTopic("orders").since(Instant.now().minus(Duration.ofHours(2)));
 * }</pre>
 */
public final class HistoryQuery {

    private static final int LIMIT_DEFAULT = 1_000;

    /** "" in a query of a broker. */
    final String group;

    /** "" in a query of a group. */
    final String broker;

    /** "" for all topics. */
    final String topic;

    final long sinceMillis;
    final long untilMillis;
    final int limit;

    private HistoryQuery(String group, String broker, String topic, long sinceMillis, long untilMillis, int limit) {
        this.group = group;
        this.broker = broker;
        this.topic = topic;
        this.sinceMillis = sinceMillis;
        this.untilMillis = untilMillis;
        this.limit = limit;
    }

    /**
     * Returns a query for all topics and all times, limited to 1,000 items.
     *
     * @throws IllegalArgumentException if the name breaks RocketMQ's rules
     */
    public static HistoryQuery ofGroup(String group) {
        RowKey.requireGroup(group);
        return new HistoryQuery(group, "", "", 0, Long.MAX_VALUE, LIMIT_DEFAULT);
    }

    /**
     * Returns a query for a broker's own events: its claims, its {@linkplain BrokerNotice notices}, and the removal of its
     * claim. They have no positions and no samples. The account needs GET on all groups, and the nodes must support
     * format level 5.
     *
     * @param broker the broker's name, as in {@link BrokerStatus#name}
     * @throws IllegalArgumentException if the name is empty or invalid
     */
    public static HistoryQuery ofBroker(String broker) {
        if (RowKey.requireBroker(broker).isEmpty()) {
            throw new IllegalArgumentException("broker is empty, expected a broker's name");
        }
        return new HistoryQuery("", broker, "", 0, Long.MAX_VALUE, LIMIT_DEFAULT);
    }

    /** Returns a copy restricted to one topic. */
    public HistoryQuery ofTopic(String name) {
        RowKey.requireTopic(name);
        return new HistoryQuery(group, broker, name, sinceMillis, untilMillis, limit);
    }

    /** Returns a copy that starts at this time, inclusive. */
    public HistoryQuery since(Instant time) {
        return new HistoryQuery(group, broker, topic, Times.millis(time), untilMillis, limit);
    }

    /** Returns a copy that ends at this time, inclusive. */
    public HistoryQuery until(Instant time) {
        return new HistoryQuery(group, broker, topic, sinceMillis, Times.millis(time), limit);
    }

    /** Returns a copy that reads at most this many events or samples. */
    public HistoryQuery limit(int items) {
        ClientOptions.requirePositive("limit", items);
        return new HistoryQuery(group, broker, topic, sinceMillis, untilMillis, items);
    }
}
