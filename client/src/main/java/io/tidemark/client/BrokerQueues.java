package io.tidemark.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.JsonBody;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.ResponseCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A blocking connection to a RocketMQ broker, for reading the bounds of its queues and the kinds of its consumers. {@link BrokerStatus#owner} is an
 * attached broker's address. Thread-safe. A broken connection does not reconnect: open a new one.
 *
 * <p>A broker returns 0 for a queue that does not exist. The queue ids and offsets of a static topic are the physical ones of
 * this broker, as in its offset table and in Tidemark, and not the logical ones that consumers see.
 */
public final class BrokerQueues implements AutoCloseable {

    // From RocketMQ's RequestCode.
    private static final int GET_ALL_TOPIC_CONFIG = 21;
    private static final int SEARCH_OFFSET_BY_TIMESTAMP = 29;
    private static final int GET_MAX_OFFSET = 30;
    private static final int GET_MIN_OFFSET = 31;
    private static final int VIEW_MESSAGE_BY_ID = 33;
    private static final int QUERY_CONSUME_QUEUE = 321;
    private static final int GET_TOPIC_CONFIG = 351;

    /** The prefix of a light message queue, which has one queue and no configuration. */
    private static final String LIGHT_TOPIC = "%LMQ%";

    /** The field that selects logical or physical queues of a static topic. RocketMQ 4 ignores it. */
    private static final String LOGICAL = "lo";

    private static final Pattern LOG_POSITION = Pattern.compile("\"physicOffset\":(\\d+)");

    final TidemarkConnection connection;

    /** The topics of a RocketMQ 4 broker, which can only send all of them. Null until they are needed. */
    private volatile @Nullable Map<String, TopicConfig> allTopics;

    record TopicConfig(int readQueueNums, @Nullable Map<String, String> attributes) {
        static final TopicConfig NONE = new TopicConfig(0, null);
    }

    record TopicTable(@Nullable Map<String, TopicConfig> topicConfigTable) {}

    /** A group's consumers. The kinds are those of the latest heartbeat. */
    record Consumers(
            @Nullable List<Consumer> connectionSet,
            @Nullable String consumeType,
            @Nullable String messageModel,
            @Nullable Map<String, Filter> subscriptionTable) {

        record Consumer(String clientId) {}

        record Filter(
                @Nullable String expressionType, @Nullable Set<String> tagsSet) {
            Set<String> tags() {
                return Objects.requireNonNullElse(tagsSet, Set.of());
            }
        }

        boolean broadcast() {
            return "BROADCASTING".equals(messageModel);
        }

        boolean pull() {
            return "CONSUME_ACTIVELY".equals(consumeType);
        }

        String anyClientId() {
            return Objects.requireNonNull(connectionSet).get(0).clientId();
        }

        @Nullable
        Filter filter(String topic) {
            return subscriptionTable == null ? null : subscriptionTable.get(topic);
        }
    }

    private BrokerQueues(TidemarkConnection connection) {
        this.connection = connection;
    }

    /**
     * Connects to a broker.
     *
     * @param timeout the timeout for connecting, and later for each response
     * @param credentials an account in the broker's ACL, not one of Tidemark's
     * @throws IllegalArgumentException if a TLS file is unusable
     */
    public static BrokerQueues open(
            ServerAddress broker, Duration timeout, Optional<TlsOptions> tls, Optional<Credentials> credentials)
            throws UnavailableException {
        return new BrokerQueues(TidemarkConnection.open(broker, timeout, tls, credentials));
    }

    /**
     * Returns the number of a topic's queues that consumers read, or 0 if the broker has no such topic. RocketMQ 4 is asked
     * only once per connection.
     */
    public int readableQueues(String topic) throws TidemarkException {
        return config(topic).readQueueNums();
    }

    /** Consumers read a compacted topic from a log of its own, which does not expire. The broker's bounds and searches ignore it. */
    private boolean isCompacted(String topic) throws TidemarkException {
        Map<String, String> attributes = config(topic).attributes();
        return attributes != null && "COMPACTION".equals(attributes.get("cleanup.policy"));
    }

    private TopicConfig config(String topic) throws TidemarkException {
        if (topic.startsWith(LIGHT_TOPIC)) {
            return new TopicConfig(1, null);
        }
        Map<String, TopicConfig> topics = allTopics;
        if (topics == null) {
            Optional<TopicConfig> config = connection.ask(
                    Request.read(GET_TOPIC_CONFIG, ExtFields.of(FieldName.TOPIC, topic)), BrokerQueues::configIn);
            if (config.isPresent()) {
                return config.get();
            }
            topics = connection.ask(
                    Request.read(GET_ALL_TOPIC_CONFIG, ExtFields.EMPTY),
                    response -> Objects.requireNonNullElse(
                            JsonBody.decodeRocketMq(response.body(), TopicTable.class, "not a table of topics")
                                    .topicConfigTable(),
                            Map.of()));
            allTopics = topics;
        }
        return topics.getOrDefault(topic, TopicConfig.NONE);
    }

    /** Returns empty if the broker does not support the request. */
    private static Optional<TopicConfig> configIn(NodeResponse response) throws TidemarkException {
        if (response.is(ErrorKind.UNSUPPORTED)) {
            return Optional.empty();
        } else if (response.hasCode(ResponseCode.TOPIC_NOT_EXIST)) {
            return Optional.of(TopicConfig.NONE);
        }
        return Optional.of(JsonBody.decodeRocketMq(response.body(), TopicConfig.class, "not a topic's configuration"));
    }

    /** Returns the offset of the oldest message that the broker keeps; 0 for a compacted topic. */
    public long start(String topic, int queueId) throws TidemarkException {
        long start = offset(GET_MIN_OFFSET, queue(topic, queueId));
        return start > 0 && isCompacted(topic) ? 0 : start;
    }

    /** Returns the offset after the newest message. */
    public long end(String topic, int queueId) throws TidemarkException {
        return offset(GET_MAX_OFFSET, queue(topic, queueId));
    }

    /** Returns the offset of the first message stored at or after a time, or the queue's end if there is none. */
    public long offsetAt(String topic, int queueId, Instant time) throws TidemarkException {
        long millis = Math.max(0, Times.millis(time));
        long end = end(topic, queueId);
        // RocketMQ 4 finds the nearest message instead of the next, and any of several with the same time.
        boolean findsNearest = search(topic, queueId, Long.MAX_VALUE) < end;
        long found = search(topic, queueId, findsNearest ? Math.max(0, millis - 1) : millis);
        // A search of a queue whose messages have all expired returns 0.
        found = found > offset(GET_MIN_OFFSET, queue(topic, queueId)) ? found : start(topic, queueId);
        return findsNearest ? skipEarlier(topic, queueId, found, end, millis) : found;
    }

    /** Returns the first offset of a range whose message is not stored before a time. It is usually near the start. */
    private long skipEarlier(String topic, int queueId, long from, long to, long millis) throws TidemarkException {
        long low = from;
        long high = to;
        while (low < high) {
            long probe = low + Math.min(low - from, (high - low) / 2);
            if (isStoredBefore(topic, queueId, probe, millis)) {
                low = probe + 1;
            } else {
                high = probe;
            }
        }
        return low;
    }

    /** Returns false if the queue lacks the offset. */
    private boolean isStoredBefore(String topic, int queueId, long offset, long millis) throws TidemarkException {
        List<Long> position = logPositions(topic, queueId, offset, 1);
        return !position.isEmpty() && message(position.get(0)).storeMillis() < millis;
    }

    /**
     * Returns where up to {@code count} consecutive messages of a queue are in the broker's log; none if the queue lacks the first. Unlike a
     * pull, this needs no consumer group.
     */
    public List<Long> logPositions(String topic, int queueId, long offset, int count) throws TidemarkException {
        ExtFields entries =
                queue(topic, queueId).add("index", offset).add("count", count).build();
        return connection.ask(
                Request.read(QUERY_CONSUME_QUEUE, entries),
                response -> LOG_POSITION
                        .matcher(new String(response.body(), UTF_8))
                        .results()
                        .map(position -> Long.valueOf(position.group(1)))
                        .limit(count)
                        .toList());
    }

    /** Reads the message at one of the {@link #logPositions}. */
    public StoredMessage message(long logPosition) throws TidemarkException {
        ExtFields message = ExtFields.of(FieldName.OFFSET, Long.toString(logPosition));
        return connection.ask(
                Request.read(VIEW_MESSAGE_BY_ID, message), response -> StoredMessage.decode(response.body()));
    }

    private long search(String topic, int queueId, long millis) throws TidemarkException {
        return offset(SEARCH_OFFSET_BY_TIMESTAMP, queue(topic, queueId).add("timestamp", millis));
    }

    /** Returns whether a group has broadcasting consumers that are connected to the broker. */
    public boolean isBroadcasting(String group) throws TidemarkException {
        return consumers(group).filter(Consumers::broadcast).isPresent();
    }

    /** Returns whether a group has lite pull or other pull consumers that are connected to the broker. */
    public boolean hasPullConsumers(String group) throws TidemarkException {
        return consumers(group).filter(Consumers::pull).isPresent();
    }

    Optional<Consumers> consumers(String group) throws TidemarkException {
        return connection.ask(
                Request.read(RequestCode.GET_CONSUMER_CONNECTION_LIST, ExtFields.of(FieldName.CONSUMER_GROUP, group)),
                response -> response.hasCode(ResponseCode.CONSUMER_NOT_ONLINE)
                        ? Optional.empty()
                        : Optional.of(JsonBody.decodeRocketMq(
                                        response.body(), Consumers.class, "not a group's consumers"))
                                .filter(found -> found.connectionSet() != null
                                        && !found.connectionSet().isEmpty()));
    }

    @Override
    public void close() {
        connection.close();
    }

    private static ExtFields.Builder queue(String topic, int queueId) {
        return ExtFields.builder()
                .add(FieldName.TOPIC, topic)
                .add(FieldName.QUEUE_ID, queueId)
                .add(LOGICAL, "false");
    }

    private long offset(int code, ExtFields.Builder fields) throws TidemarkException {
        return connection.ask(
                Request.read(code, fields.build()),
                response -> response.fields().requireLong(FieldName.OFFSET));
    }
}
