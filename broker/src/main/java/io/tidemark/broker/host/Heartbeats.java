package io.tidemark.broker.host;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.tidemark.broker.lag.Subscriber;
import io.tidemark.broker.sync.port.PluginLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions of each consumer, read from its heartbeats. RocketMQ keeps one set per group, which every heartbeat
 * replaces, so it cannot show that consumers differ. Thread-safe.
 */
final class Heartbeats {
    /** A connection's consumers, by group. */
    private static final AttributeKey<Map<String, Consumer>> CONSUMERS = AttributeKey.valueOf("tidemark.consumers");

    private final PluginLog logger;
    private final AtomicBoolean hasLogged = new AtomicBoolean();

    /** The groups that may have connected consumers. */
    private final Set<String> groups = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Class<?> bodyType;

    /** How a consumer keeps its progress. */
    enum Style {
        /** A push or POP consumer, whose offsets move with its requests for messages. */
        PUSH,
        /** A pull or lite pull consumer, whose application or timer commits. */
        PULL,
        BROADCASTING
    }

    private static final class Consumer {
        final Style style;
        final Set<String> topics;
        final Subscriber subscriber;

        Consumer(Style style, Set<String> topics, Subscriber subscriber) {
            this.style = style;
            this.topics = topics;
            this.subscriber = subscriber;
        }
    }

    Heartbeats(PluginLog logger) {
        this.logger = logger;
    }

    /** Records a heartbeat that the broker has accepted. A failure costs only a diagnosis, so it must not stop the plug-in. */
    void record(Channel connection, RemotingCommand request) {
        try {
            Object heartbeat = RemotingSerializable.decode(request.getBody(), bodyType());
            // With useHeartbeatV2, a client leaves out subscriptions that have not changed.
            if (!ReflectiveAccess.isTrue(heartbeat, "isWithoutSub")) {
                connection.attr(CONSUMERS).set(consumers(heartbeat, request.getLanguage()));
            }
            groups.addAll(consumersOf(connection).keySet());
        } catch (ClassNotFoundException | RuntimeException | LinkageError e) {
            connection.attr(CONSUMERS).set(Collections.emptyMap());
            if (!hasLogged.getAndSet(true)) {
                logger.warn("cannot read a heartbeat from " + connection.remoteAddress()
                        + ", so its subscriptions are unknown; this is logged only once: " + e);
            }
        }
    }

    private Class<?> bodyType() throws ClassNotFoundException {
        Class<?> type = bodyType;
        if (type == null) {
            try {
                type = Class.forName("org.apache.rocketmq.remoting.protocol.heartbeat.HeartbeatData");
            } catch (ClassNotFoundException rocketMq4) {
                type = Class.forName("org.apache.rocketmq.common.protocol.heartbeat.HeartbeatData");
            }
            bodyType = type;
        }
        return type;
    }

    private static Map<String, Consumer> consumers(Object heartbeat, LanguageCode language) {
        Map<String, Consumer> consumers = new HashMap<>();
        String clientId = text(heartbeat, "getClientID");
        for (Object consumer : elements(heartbeat, "getConsumerDataSet")) {
            String model = text(consumer, "getMessageModel");
            if (model.equals("CLUSTERING") || model.equals("BROADCASTING")) {
                Set<String> topics = new HashSet<>();
                elements(consumer, "getSubscriptionDataSet").forEach(each -> topics.add(text(each, "getTopic")));
                String type = text(consumer, "getConsumeType");
                Style style = model.equals("BROADCASTING")
                        ? Style.BROADCASTING
                        : type.equals("CONSUME_ACTIVELY") ? Style.PULL : Style.PUSH;
                // The Java push consumer also commits after an empty pull, in correctTagsOffset.
                boolean isJavaPush = language == LanguageCode.JAVA && type.equals("CONSUME_PASSIVELY");
                consumers.put(
                        text(consumer, "getGroupName"),
                        new Consumer(style, topics, new Subscriber(clientId, topics, isJavaPush)));
            }
        }
        return consumers;
    }

    private static String text(Object target, String getter) {
        return String.valueOf(ReflectiveAccess.method(target, getter).invoke());
    }

    private static Collection<?> elements(Object target, String getter) {
        Object elements = ReflectiveAccess.method(target, getter).invoke();
        return elements == null ? Collections.emptySet() : (Collection<?>) elements;
    }

    private static Map<String, Consumer> consumersOf(Channel connection) {
        Map<String, Consumer> consumers = connection.attr(CONSUMERS).get();
        return consumers == null ? Collections.emptyMap() : consumers;
    }

    /**
     * Returns the consumers of each group whose consumers are all known.
     *
     * @param connections returns the connections that the broker has registered for a group
     */
    Map<String, List<Subscriber>> subscribers(Function<String, Set<Channel>> connections) {
        Map<String, List<Subscriber>> byGroup = new HashMap<>();
        for (String group : new ArrayList<>(groups)) {
            List<Subscriber> known = new ArrayList<>();
            boolean complete = true;
            boolean isConnected = false;
            for (Channel connection : connections.apply(group)) {
                Consumer consumer = consumersOf(connection).get(group);
                isConnected |= consumer != null;
                if (consumer == null || consumer.style == Style.BROADCASTING) {
                    complete = false;
                } else {
                    known.add(consumer.subscriber);
                }
            }
            if (!isConnected) {
                groups.remove(group);
            } else if (complete) {
                byGroup.put(group, known);
            }
        }
        return byGroup;
    }

    /**
     * Returns, by group, the topics of the connected consumers of one style.
     *
     * @param connections returns the connections that the broker has registered for a group
     */
    Map<String, Set<String>> topics(Style style, Function<String, Set<Channel>> connections) {
        Map<String, Set<String>> byGroup = new HashMap<>();
        for (String group : groups) {
            for (Channel connection : connections.apply(group)) {
                Consumer consumer = consumersOf(connection).get(group);
                if (consumer != null && consumer.style == style) {
                    byGroup.computeIfAbsent(group, absent -> new HashSet<>()).addAll(consumer.topics);
                }
            }
        }
        return byGroup;
    }
}
