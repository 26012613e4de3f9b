package io.tidemark.broker.wire;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds the last part of a {@link QueueReport}; core's {@code QueueDetails} has its layout. Not thread-safe. */
public final class CatalogReport {

    private static final int PULL = 1;
    private static final int BROADCASTING = 2;

    private final FrameWriter lists = new FrameWriter();
    private final FrameWriter facts = new FrameWriter();
    private int topicsWithFacts;
    private int elements;

    /**
     * @param queues the number of queues of each topic
     * @param pulling the groups with a connected pull consumer, which excludes those of {@code broadcasting}
     */
    public CatalogReport(
            Map<String, Integer> queues, Set<String> groups, Set<String> pulling, Set<String> broadcasting) {
        lists.varint(queues.size());
        queues.forEach((topic, count) -> lists.text(topic).varint(count));
        lists.varint(1).varint(groups.size());
        groups.forEach(lists::text);
        lists.varint(pulling.size() + broadcasting.size());
        pulling.forEach(group -> lists.text(group).varint(PULL));
        broadcasting.forEach(group -> lists.text(group).varint(BROADCASTING));
        elements = queues.size() + groups.size() + pulling.size() + broadcasting.size();
    }

    /**
     * Starts a topic that a node has asked about. Its {@link #queue}s must follow in ascending order.
     *
     * @param route the master's address of each broker that has the topic; null if that is unknown
     */
    public void topic(String name, @Nullable Map<String, String> route, int queues) {
        topicsWithFacts++;
        elements += 1 + queues + (route == null ? 0 : route.size());
        facts.text(name).varint(route == null ? 0 : 1);
        if (route != null) {
            facts.varint(route.size());
            route.forEach((broker, address) -> facts.text(broker).text(address));
        }
        facts.varint(queues);
    }

    /** Adds a queue, whose message at {@code oldest} was stored at {@code oldestMillis}, or at an unknown time if that is -1. */
    public void queue(int queueId, long end, long oldest, long oldestMillis) {
        facts.varint(queueId).varint(end).varint(oldest).varint(oldestMillis + 1);
    }

    int elements() {
        return elements;
    }

    FrameWriter encode() {
        return new FrameWriter().append(lists).varint(topicsWithFacts).append(facts);
    }
}
