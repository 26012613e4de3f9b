package io.tidemark.broker.lag;

import io.tidemark.broker.wire.QueueCause;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the consumers of one group subscribe to. Each consumer divides a topic's queues among all of the group's client
 * ids and takes its own share. A share is therefore never read if its consumer lacks the topic or repeats an id. Immutable.
 */
final class Subscriptions {
    static final Subscriptions UNKNOWN = new Subscriptions(Collections.emptyList());

    private static final String RETRY_PREFIX = "%RETRY%";

    private final Map<String, Integer> subscribersByTopic = new HashMap<>();
    private final int consumers;
    private final boolean hasDuplicateIds;
    private final boolean allNameTheirTopics;
    private final boolean allCommitEveryQueue;

    Subscriptions(List<Subscriber> subscribers) {
        Set<String> ids = new HashSet<>();
        for (Subscriber subscriber : subscribers) {
            ids.add(subscriber.clientId);
            for (String topic : subscriber.topics) {
                // A push consumer subscribes to its group's retry topic by itself.
                if (!topic.startsWith(RETRY_PREFIX)) {
                    subscribersByTopic.merge(topic, 1, Integer::sum);
                }
            }
        }
        consumers = subscribers.size();
        hasDuplicateIds = ids.size() < consumers;
        allNameTheirTopics = subscribers.stream().noneMatch(subscriber -> subscriber.topics.isEmpty());
        allCommitEveryQueue = subscribers.stream().allMatch(subscriber -> subscriber.commitsEveryQueue);
    }

    /** Returns the topics to which any consumer subscribes, without retry topics. */
    Set<String> topics() {
        return subscribersByTopic.keySet();
    }

    /** Returns the mistake that leaves some of a topic's queues without a consumer, or null if none is known. */
    @Nullable
    QueueCause mistake(String topic) {
        Integer subscribers = subscribersByTopic.get(topic);
        if (subscribers == null) {
            return null;
        }
        if (subscribers < consumers) {
            return QueueCause.MIXED_SUBSCRIPTIONS;
        }
        return hasDuplicateIds ? QueueCause.DUPLICATE_CLIENT_IDS : null;
    }

    /** Whether the consumers subscribe to other topics, and none to this one. */
    boolean excludes(String topic) {
        return allNameTheirTopics
                && !topics().isEmpty()
                && !topics().contains(topic)
                && !topic.startsWith(RETRY_PREFIX);
    }

    /** Whether each of a topic's queues gets an offset soon after a consumer takes it. */
    boolean expectsOffsets(String topic) {
        return allCommitEveryQueue && topics().contains(topic);
    }
}
