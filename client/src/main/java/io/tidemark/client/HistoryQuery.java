package io.tidemark.client;

import io.tidemark.core.offset.RowKey;
import java.time.Instant;

/**
 * Selects a part of the history of one group, of all groups or of one broker. Immutable.
 *
 * <pre>{@code
 * HistoryQuery.ofGroup("billing").ofTopic("orders").since(Instant.now().minus(Duration.ofHours(2)));
 * }</pre>
 */
public final class HistoryQuery {

    private static final int LIMIT_DEFAULT = 1_000;

    /** "" in a query of all groups or of a broker. */
    final String group;

    /** "" in a query of groups. */
    final String broker;

    /** "" for all topics. */
    final String topic;

    final long sinceMillis;
    final long untilMillis;
    final int limit;

    /** "" for all names. */
    final String search;

    final boolean deletions;

    /** "" for all kinds. */
    final String kind;

    private HistoryQuery(
            String group,
            String broker,
            String topic,
            long sinceMillis,
            long untilMillis,
            int limit,
            String search,
            boolean deletions,
            String kind) {
        this.group = group;
        this.broker = broker;
        this.topic = topic;
        this.sinceMillis = sinceMillis;
        this.untilMillis = untilMillis;
        this.limit = limit;
        this.search = search;
        this.deletions = deletions;
        this.kind = kind;
    }

    /**
     * Returns a query for all topics and all times, limited to 1,000 items.
     *
     * @throws IllegalArgumentException if the name breaks RocketMQ's rules
     */
    public static HistoryQuery ofGroup(String group) {
        RowKey.requireGroup(group);
        return new HistoryQuery(group, "", "", 0, Long.MAX_VALUE, LIMIT_DEFAULT, "", false, "");
    }

    /**
     * Returns a query for the events of all groups that the account may read, limited to 1,000 events. A change of several
     * groups is one event for each {@linkplain HistoryEvent#group group}. An account that may read everything also gets
     * the events of no group, such as brokers' claims. The query has no samples.
     */
    public static HistoryQuery ofAllGroups() {
        return new HistoryQuery("", "", "", 0, Long.MAX_VALUE, LIMIT_DEFAULT, "", false, "");
    }

    /**
     * Returns a query for a broker's own events: its claims, its {@linkplain BrokerNotice notices}, and the removal of its
     * claim. They have no positions and no samples. The account needs GET on all groups.
     *
     * @param broker the broker's name, as in {@link BrokerStatus#name}
     * @throws IllegalArgumentException if the name is empty or invalid
     */
    public static HistoryQuery ofBroker(String broker) {
        if (RowKey.requireBroker(broker).isEmpty()) {
            throw new IllegalArgumentException("broker is empty, expected a broker's name");
        }
        return new HistoryQuery("", broker, "", 0, Long.MAX_VALUE, LIMIT_DEFAULT, "", false, "");
    }

    /** Returns a copy restricted to one topic. */
    public HistoryQuery ofTopic(String name) {
        RowKey.requireTopic(name);
        return new HistoryQuery(group, broker, name, sinceMillis, untilMillis, limit, search, deletions, kind);
    }

    /**
     * Returns a copy restricted to the groups whose names contain this text, ignoring case.
     *
     * @throws IllegalStateException unless this is a query of {@linkplain #ofAllGroups all groups}
     */
    public HistoryQuery search(String text) {
        if (!isOfAllGroups()) {
            throw new IllegalStateException("search needs a query of all groups, see HistoryQuery.ofAllGroups");
        }
        return new HistoryQuery(group, broker, topic, sinceMillis, untilMillis, limit, text, deletions, kind);
    }

    /**
     * Returns a copy restricted to deleted groups. For each group that has no position now, it selects the event that
     * removed the last positions, without its changes. The query must not name a topic.
     */
    public HistoryQuery deletions() {
        return new HistoryQuery(group, broker, topic, sinceMillis, untilMillis, limit, search, true, kind);
    }

    /**
     * Returns a copy restricted to one kind of event.
     *
     * @throws IllegalStateException unless this is a query of {@linkplain #ofAllGroups all groups}
     * @throws IllegalArgumentException for {@link HistoryEvent.Kind#OTHER}
     */
    public HistoryQuery ofKind(HistoryEvent.Kind only) {
        if (!isOfAllGroups()) {
            throw new IllegalStateException("ofKind needs a query of all groups, see HistoryQuery.ofAllGroups");
        }
        if (only == HistoryEvent.Kind.OTHER) {
            throw new IllegalArgumentException("kind=OTHER, expected a kind that nodes record");
        }
        return new HistoryQuery(group, broker, topic, sinceMillis, untilMillis, limit, search, deletions, only.name());
    }

    boolean isOfAllGroups() {
        return group.isEmpty() && broker.isEmpty();
    }

    /** Returns a copy that starts at this time, inclusive. */
    public HistoryQuery since(Instant time) {
        return new HistoryQuery(group, broker, topic, Times.millis(time), untilMillis, limit, search, deletions, kind);
    }

    /** Returns a copy that ends at this time, inclusive. */
    public HistoryQuery until(Instant time) {
        return new HistoryQuery(group, broker, topic, sinceMillis, Times.millis(time), limit, search, deletions, kind);
    }

    /** Returns a copy that reads at most this many events or samples. */
    public HistoryQuery limit(int items) {
        ClientOptions.requirePositive("limit", items);
        return new HistoryQuery(group, broker, topic, sinceMillis, untilMillis, items, search, deletions, kind);
    }
}
