package io.tidemark.client;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.CloneGroupRequestHeader;
import java.util.Optional;

/**
 * A request to copy one group's positions to another group.
 *
 * <pre>{@code
 * client.cloneGroup(GroupClone.of("billing", "billing-canary").ofTopic("orders"));
 * }</pre>
 *
 * @param source the group to copy from
 * @param destination the group to copy to. In the cloned topics it loses the queues that the source lacks; its other
 *     topics are unchanged
 * @param topic the only topic that is cloned, or empty for all
 * @param broker the broker's name, "" for the default broker, or empty for the client's {@code brokerName}
 * @param allBrokers whether the positions of all brokers are cloned
 */
public record GroupClone(
        String source, String destination, Optional<String> topic, Optional<String> broker, boolean allBrokers) {

    /**
     * Validates the request.
     *
     * @throws IllegalArgumentException if a name breaks RocketMQ's rules, or both groups are the same
     */
    public GroupClone {
        RowKey.requireGroup(source);
        RowKey.requireGroup(destination);
        topic.ifPresent(RowKey::requireTopic);
        if (source.equals(destination)) {
            throw new IllegalArgumentException(
                    "destination=" + destination + ", expected a group other than the source");
        }
        if (allBrokers && broker.isPresent()) {
            throw new IllegalArgumentException(
                    "broker=" + broker.get() + " together with allBrokers, expected only one of them");
        }
    }

    public static GroupClone of(String source, String destination) {
        return new GroupClone(source, destination, Optional.empty(), Optional.empty(), false);
    }

    /** Returns a copy restricted to one topic. */
    public GroupClone ofTopic(String name) {
        return new GroupClone(source, destination, Optional.of(name), broker, allBrokers);
    }

    /** Returns a copy restricted to one broker; "" is the default broker. */
    public GroupClone onBroker(String name) {
        return new GroupClone(source, destination, topic, Optional.of(name), false);
    }

    /** Returns a copy that covers every broker. */
    public GroupClone onAllBrokers() {
        return new GroupClone(source, destination, topic, Optional.empty(), true);
    }

    CloneGroupRequestHeader toHeader(String ownBroker) {
        return new CloneGroupRequestHeader(
                source, destination, topic.orElse(""), allBrokers ? "" : broker.orElse(ownBroker), allBrokers);
    }
}
