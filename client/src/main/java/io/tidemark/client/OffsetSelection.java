package io.tidemark.client;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.DeleteOffsetsRequestHeader;
import java.util.Optional;

/**
 * Selects positions by group, topic or both.
 *
 * <pre>{@code
 * client.delete(OffsetSelection.ofGroup("billing").onAllBrokers());
 * }</pre>
 *
 * @param group the group, or empty for every group
 * @param topic the topic, or empty for every topic; at least one of group and topic is required
 * @param broker the broker's name, "" for the default broker, or empty for the client's {@code brokerName}
 * @param allBrokers whether the positions of all brokers are selected
 */
public record OffsetSelection(
        Optional<String> group, Optional<String> topic, Optional<String> broker, boolean allBrokers) {

    /**
     * Validates the selection.
     *
     * @throws IllegalArgumentException if a name breaks RocketMQ's rules, or neither group nor topic is given
     */
    public OffsetSelection {
        if (group.isEmpty() && topic.isEmpty()) {
            throw new IllegalArgumentException("neither group nor topic is named, expected one of them");
        }
        // These checks also reject "", which a node would treat as a wildcard.
        group.ifPresent(RowKey::requireGroup);
        topic.ifPresent(RowKey::requireTopic);
        if (allBrokers && broker.isPresent()) {
            throw new IllegalArgumentException(
                    "broker=" + broker.get() + " together with allBrokers, expected only one of them");
        }
    }

    public static OffsetSelection ofGroup(String group) {
        return new OffsetSelection(Optional.of(group), Optional.empty(), Optional.empty(), false);
    }

    public static OffsetSelection ofTopic(String topic) {
        return new OffsetSelection(Optional.empty(), Optional.of(topic), Optional.empty(), false);
    }

    public static OffsetSelection ofGroupAndTopic(String group, String topic) {
        return new OffsetSelection(Optional.of(group), Optional.of(topic), Optional.empty(), false);
    }

    /** Returns a copy restricted to one broker; "" is the default broker. */
    public OffsetSelection onBroker(String name) {
        return new OffsetSelection(group, topic, Optional.of(name), false);
    }

    /** Returns a copy that covers every broker. */
    public OffsetSelection onAllBrokers() {
        return new OffsetSelection(group, topic, Optional.empty(), true);
    }

    DeleteOffsetsRequestHeader toHeader(String ownBroker) {
        return new DeleteOffsetsRequestHeader(
                group.orElse(""), topic.orElse(""), allBrokers ? "" : broker.orElse(ownBroker), allBrokers);
    }
}
