package io.tidemark.server.lag;

import io.tidemark.core.protocol.lag.LagCause;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Collects the causes of one group's queues, each with its first topics by name. Not thread-safe. */
final class CauseTally {
    private static final int TOPICS_MAX = 10;

    private final Map<LagCause, NavigableSet<String>> topics = new EnumMap<>(LagCause.class);

    void add(LagCause cause, String topic) {
        NavigableSet<String> named = topics.computeIfAbsent(cause, first -> new TreeSet<>());
        if (named.add(topic) && named.size() > TOPICS_MAX) {
            named.pollLast();
        }
    }

    boolean hasAbandoned() {
        return topics.keySet().stream().anyMatch(LagCause::isAbandoned);
    }

    Map<String, List<String>> topicsByToken() {
        Map<String, List<String>> byToken = new LinkedHashMap<>();
        topics.forEach((cause, named) -> byToken.put(cause.token(), List.copyOf(named)));
        return byToken;
    }
}
