package io.tidemark.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.client.BrokerQueues.Consumers;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.JsonBody;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Delivers a broker's messages again to one group, through the group's retry topic. Thread-safe. */
public final class BrokerRetries {

    // From RocketMQ's RequestCode.
    private static final int CONSUMER_SEND_MSG_BACK = 36;
    private static final int GET_ALL_SUBSCRIPTIONGROUP_CONFIG = 201;
    private static final int GET_CONSUMER_RUNNING_INFO = 307;

    /** The response has objects as keys, and so is no JSON. */
    private static final Pattern ORDERLY = Pattern.compile("\"PROP_CONSUMEORDERLY\":\\s*\"?true");

    private final BrokerQueues queues;

    /** Why the retry topic cannot deliver a topic's messages to a group. */
    public enum Obstacle {
        /** No consumer that subscribes to the topic is connected, so their kind and filter are unknown. */
        ABSENT,
        BROADCASTING,
        PULL,
        /** Its consumers pop, as those behind a proxy do. */
        POP,
        ORDERED,
        /** The retry topic ignores filters, and only a broker can apply this one. */
        SQL_FILTER,
        NO_RETRY_QUEUE
    }

    /**
     * How a group reads a topic.
     *
     * @param tags the tags that it subscribes to; empty for all messages
     */
    public record Subscription(Optional<Obstacle> obstacle, Set<String> tags) {}

    record GroupConfig(int retryQueueNums, boolean consumeMessageOrderly) {}

    record GroupTable(@Nullable Map<String, GroupConfig> subscriptionGroupTable) {}

    /** Uses this connection, which stays the caller's. */
    public BrokerRetries(BrokerQueues queues) {
        this.queues = queues;
    }

    /** Asks the broker, and through it one of the group's consumers. */
    public Subscription subscription(String group, String topic) throws TidemarkException {
        Consumers consumers = queues.consumers(group).orElse(null);
        Consumers.Filter filter = consumers == null ? null : consumers.filter(topic);
        if (consumers == null || filter == null) {
            return new Subscription(
                    Optional.of(consumers != null && consumers.pull() ? Obstacle.PULL : Obstacle.ABSENT), Set.of());
        }
        return new Subscription(Optional.ofNullable(obstacle(group, consumers, filter)), filter.tags());
    }

    private @Nullable Obstacle obstacle(String group, Consumers consumers, Consumers.Filter filter)
            throws TidemarkException {
        if (consumers.broadcast()) {
            return Obstacle.BROADCASTING;
        } else if (!"CONSUME_PASSIVELY".equals(consumers.consumeType())) {
            return consumers.pull() ? Obstacle.PULL : Obstacle.POP;
        } else if ("SQL92".equals(filter.expressionType())) {
            return Obstacle.SQL_FILTER;
        }
        GroupConfig config = config(group);
        // The broker would accept each message, and drop it.
        if (config == null || config.retryQueueNums() <= 0) {
            return Obstacle.NO_RETRY_QUEUE;
        }
        return config.consumeMessageOrderly() || isOrderly(group, consumers.anyClientId()) ? Obstacle.ORDERED : null;
    }

    /** Reads all groups, because a request for one would create it. */
    private @Nullable GroupConfig config(String group) throws TidemarkException {
        Map<String, GroupConfig> groups = queues.connection
                .ask(
                        Request.read(GET_ALL_SUBSCRIPTIONGROUP_CONFIG, ExtFields.EMPTY),
                        response -> JsonBody.decodeRocketMq(response.body(), GroupTable.class, "not a table of groups"))
                .subscriptionGroupTable();
        return groups == null ? null : groups.get(group);
    }

    private boolean isOrderly(String group, String clientId) throws TidemarkException {
        ExtFields consumer = ExtFields.builder()
                .add(FieldName.CONSUMER_GROUP, group)
                .add("clientId", clientId)
                .add("jstackEnable", "false")
                .build();
        return queues.connection.ask(
                Request.read(GET_CONSUMER_RUNNING_INFO, consumer),
                response -> ORDERLY.matcher(new String(response.body(), UTF_8)).find());
    }

    /** Copies the message at a position of the log to the group's retry topic, after the shortest delay. It never becomes a dead letter. */
    public void redeliver(String group, String topic, long logPosition) throws TidemarkException {
        ExtFields message = ExtFields.builder()
                .add(FieldName.GROUP, group)
                .add("originTopic", topic)
                .add(FieldName.OFFSET, logPosition)
                .add("delayLevel", 1)
                .add("maxReconsumeTimes", Integer.MAX_VALUE)
                .add("unitMode", "false")
                .build();
        ExtFields unused = queues.connection.ask(Request.change(CONSUMER_SEND_MSG_BACK, message), NodeResponse::fields);
    }
}
