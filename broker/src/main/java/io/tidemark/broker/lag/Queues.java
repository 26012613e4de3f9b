package io.tidemark.broker.lag;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The broker's queues and connected consumers. Only the thread {@code tidemark-report} calls these methods. */
public interface Queues {
    /** Returns the offset of a queue's oldest message. */
    long start(String topic, int queueId);

    /** Returns the offset after a queue's newest message; 0 if the topic does not exist. */
    long end(String topic, int queueId);

    /** Returns when a message was stored, in milliseconds since the epoch, or -1. May read from the disk. */
    long storeMillis(String topic, int queueId, long offset);

    /**
     * Returns the first offset from {@code from} to before {@code to} whose message may have one of these tag hash
     * codes, or {@code to} if there is none. May read from the disk.
     */
    long firstMatch(String topic, int queueId, long from, long to, Set<Integer> tagCodes);

    /** Returns the hash codes of a subscription's tags: empty if it has no tag filter, and null if it is not known. */
    @Nullable
    Set<Integer> tagCodes(String topic, String group);

    /** Returns the topics to which a group's connected consumers subscribe. */
    Set<String> subscribedTopics(String group);

    /** Returns whether a proxy in cluster mode is known to be connected. */
    boolean hasProxy();
}
