package io.tidemark.broker.lag;

import io.tidemark.broker.wire.QueueCause;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the consumers of one group subscribe to. Each consumer divides a topic's queues among all of the group's client
 * ids and takes its own share. A share is therefore not read whole if its consumer lacks the topic, broadcasts, has another
 * filter or repeats an id. Immutable.
 */
final class Subscriptions {
    static final Subscriptions UNKNOWN = new Subscriptions(Collections.emptyList());

    private static final String RETRY_PREFIX = "%RETRY%";

    private final Map<String, Integer> subscribersByTopic = new HashMap<>();
    private final Map<String, Set<String>> filtersByTopic = new HashMap<>();
    private final Set<Subscriber.Style> styles = EnumSet.noneOf(Subscriber.Style.class);
    private final int consumers;
    private final boolean hasDuplicateIds;
    private final boolean allNameTheirTopics;

    /** Whether each queue gets an offset soon after a consumer takes it, even without a message. */
    final boolean allCommitEveryQueue;

    Subscriptions(List<Subscriber> subscribers) {
        Set<String> ids = new HashSet<>();
        for (Subscriber subscriber : subscribers) {
            ids.add(subscriber.clientId);
            styles.add(subscriber.style);
            subscriber.filters.forEach((topic, filter) -> {
                // A push consumer subscribes to its group's retry topic by itself.
                if (subscriber.style != Subscriber.Style.BROADCASTING && !topic.startsWith(RETRY_PREFIX)) {
                    subscribersByTopic.merge(topic, 1, Integer::sum);
                    filtersByTopic
                            .computeIfAbsent(topic, first -> new TreeSet<>())
                            .add(filter);
                }
            });
        }
        consumers = subscribers.size();
        hasDuplicateIds = ids.size() < consumers;
        allNameTheirTopics = subscribers.stream().noneMatch(subscriber -> subscriber.filters.isEmpty());
        allCommitEveryQueue = subscribers.stream().allMatch(subscriber -> subscriber.commitsEveryQueue);
    }

    /** Whether the consumers are known, and all have this style. */
    boolean areAll(Subscriber.Style style) {
        return styles.size() == 1 && styles.contains(style);
    }

    /** Returns the different filters with which the consumers subscribe to a topic. */
    Set<String> filters(String topic) {
        return filtersByTopic.getOrDefault(topic, Collections.emptySet());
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
}
