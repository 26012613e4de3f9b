package io.tidemark.broker.lag;

import io.tidemark.broker.wire.QueueCause;
import io.tidemark.broker.wire.QueueClient;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The broker's queues and connected consumers. Only the thread {@code tidemark-report} calls these methods. */
public interface Queues {
    /** Returns the offset of a queue's oldest message that consumers can read, also from a tiered store. */
    long start(String topic, int queueId);

    /** Returns the offset of a queue's oldest message on the broker's own disk. */
    long localStart(String topic, int queueId);

    /** Returns the offset after a queue's newest message; 0 if the topic does not exist. */
    long end(String topic, int queueId);

    /** Returns when a message was stored, in milliseconds since the epoch, or -1. May read from the disk. */
    long storeMillis(String topic, int queueId, long offset);

    /** Returns the number of a topic's readable queues; 0 if the topic does not exist. */
    int readable(String topic);

    /** Returns the number of a topic's writable queues; 0 if the topic does not exist. */
    int writable(String topic);

    /** Returns the names of the broker's topics, as a live view. */
    Set<String> topics();

    /** Returns the names of the broker's groups, as a live view. */
    Set<String> groups();

    /** Returns the groups that have a connected consumer of this style. */
    Set<String> groupsWith(Subscriber.Style style);

    /**
     * Asks the name servers for the brokers that have readable queues of a topic, and returns the master's address, or "", of each.
     * Returns null if no name server responds.
     */
    @Nullable
    Map<String, String> route(String topic);

    /** Returns the filter of a subscription, or null if the subscription is not known. */
    @Nullable
    Filter filter(String topic, String group);

    /** Returns the number of a group's connected consumers. */
    int consumers(String group);

    /** Returns the consumer at the other end of a connection that was passed to {@link LagTracker#requested}. */
    QueueClient client(String group, Object connection);

    /** Returns the ordered consumer that holds a queue's lock, or null if none does. */
    @Nullable
    QueueClient lockHolder(String topic, String group, int queueId);

    /** Returns the topics of the connected consumer of a group that sent the last heartbeat. */
    Set<String> subscribedTopics(String group);

    /** Returns all connected consumers by group. Leaves out a group that has a consumer with unknown topics. */
    Map<String, List<Subscriber>> subscribers();

    /**
     * Returns, by queue id, the offset after the last message that a row's consumers have pulled from this broker. It may
     * exceed the queue's end by one.
     */
    Map<Integer, Long> pulled(String row);

    /** Returns the setting of this broker that keeps a group from reading a topic, or null if there is none. */
    @Nullable
    QueueCause restriction(String topic, String group);

    /** Returns {@code useServerSideResetOffset}, without which {@code mqadmin} cannot reset a single queue. */
    boolean resetsOnServer();

    /** Returns whether a proxy in cluster mode is known to be connected. */
    boolean hasProxy();
}
