package io.tidemark.cli.plan;

import io.tidemark.client.GroupPosition;
import io.tidemark.client.Operation;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A filter that selects the positions a command applies to.
 *
 * @param group the only group, or empty for all
 * @param topic the only topic, or empty for all
 * @param broker the only broker, "" for the default one; empty for all
 * @param queues the selected queues, or empty for all
 * @param among the groups to choose from, or empty for all
 */
public record PositionChoice(
        Optional<String> group,
        Optional<String> topic,
        Optional<String> broker,
        Set<Integer> queues,
        Optional<Set<String>> among) {

    public PositionChoice {
        queues = Set.copyOf(queues);
    }

    public PositionChoice(
            Optional<String> group, Optional<String> topic, Optional<String> broker, Set<Integer> queues) {
        this(group, topic, broker, queues, Optional.empty());
    }

    /** Returns whether the filter selects every position. */
    public boolean isAll() {
        return group.isEmpty() && topic.isEmpty() && broker.isEmpty() && queues.isEmpty() && among.isEmpty();
    }

    /** Returns the same filter for another broker, or for all brokers. */
    public PositionChoice withBroker(Optional<String> other) {
        return new PositionChoice(group, topic, other, queues, among);
    }

    /** Returns the operation with which to check a change of these positions. Without {@code --broker}, it must reach every broker. */
    public Operation toCheck(Operation operation, boolean namesBroker) {
        return namesBroker
                ? operation
                : topic.isPresent() ? operation.onEveryBroker() : operation.onEveryBrokerOfItsGroups();
    }

    /** Returns the positions that match. */
    public List<GroupPosition> of(List<GroupPosition> positions) {
        return positions.stream().filter(position -> matches(position.key())).toList();
    }

    /** Returns whether a position matches. */
    public boolean matches(PositionKey key) {
        String row = key.row();
        return (group.isEmpty() || RowKey.isOfGroup(row, group.get()))
                && (among.isEmpty() || among.get().contains(RowKey.group(row)))
                && (topic.isEmpty() || RowKey.isOfTopic(row, topic.get()))
                && (broker.isEmpty() || RowKey.isOfBroker(row, broker.get()))
                && (queues.isEmpty() || queues.contains(key.queueId()));
    }
}
