package io.tidemark.table;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.NameRules;
import io.tidemark.core.offset.RowKey;

/**
 * Selects rows by topic, group or both, on one broker or on all brokers.
 *
 * @param topic the topic, or "" for any
 * @param group the group, or "" for any
 * @param broker the broker name, "" for the default table, or {@link #ANY_BROKER}
 */
public record RowSelection(String topic, String group, String broker) {

    /** Matches all brokers, including the default one. Not a valid broker name. */
    public static final String ANY_BROKER = "*";

    /** @throws InvalidPositionException if a name violates RocketMQ's rules, or both topic and group are empty */
    public RowSelection {
        if (topic.isEmpty() && group.isEmpty()) {
            throw new InvalidPositionException(
                    InvalidPositionException.Field.GROUP, "group and topic are both missing, expected at least one");
        }
        if (!topic.isEmpty()) {
            NameRules.requireTopic(topic, 0, topic.length());
        }
        if (!group.isEmpty()) {
            NameRules.requireGroup(group, 0, group.length());
        }
        if (!broker.isEmpty() && !broker.equals(ANY_BROKER)) {
            NameRules.requireBroker(broker, 0, broker.length());
        }
    }

    /** Returns whether the selection names exactly one row. */
    public boolean isOfOneRow() {
        return !topic.isEmpty() && !group.isEmpty() && !broker.equals(ANY_BROKER);
    }

    /** Returns the key of the selected row. Requires {@link #isOfOneRow}. */
    String rowKey() {
        return RowKey.of(broker, topic, group);
    }

    /** Returns whether the selection includes the row with this key. */
    public boolean matches(String row) {
        return (topic.isEmpty() || RowKey.isOfTopic(row, topic))
                && (group.isEmpty() || RowKey.isOfGroup(row, group))
                && (broker.equals(ANY_BROKER) || RowKey.isOfBroker(row, broker));
    }
}
