package io.tidemark.broker.host.reports;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.lag.Subscriber;
import io.tidemark.broker.lag.Subscriber.Style;
import io.tidemark.broker.sync.port.PluginLog;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;

/**
 * The subscriptions of each consumer, read from its heartbeats. RocketMQ keeps one set per group, which every heartbeat
 * replaces, so it cannot show that consumers differ. Thread-safe.
 */
public final class Heartbeats {
    /** A keyword, which is group 1, or a string, a name, a number or an operator. */
    private static final Pattern SQL_TOKEN = Pattern.compile(
            "((?i:and|or|not|in|is|null|between|true|false)(?![\\w.$]))|(?:'[^']*')+|[\\w.$]+|<>|[<>]=|\\S");

    /** A connection's consumers, by group. */
    private static final AttributeKey<Map<String, Subscriber>> CONSUMERS = AttributeKey.valueOf("tidemark.consumers");

    private final PluginLog logger;
    private final AtomicBoolean hasLogged = new AtomicBoolean();

    /** The groups that may have connected consumers. */
    private final Set<String> groups = ConcurrentHashMap.newKeySet();

    /** The open connections that have announced a consumer, whether or not the broker has registered it. */
    private final Set<Channel> senders = ConcurrentHashMap.newKeySet();

    public Heartbeats(PluginLog logger) {
        this.logger = logger;
    }

    /** Records a heartbeat that the broker has accepted. A failure costs only a diagnosis, so it must not stop the plug-in. */
    public void record(Channel connection, RemotingCommand request) {
        try {
            Object heartbeat = RemotingSerializable.decode(request.getBody(), Symbol.CONSUMERS.owner());
            // With useHeartbeatV2, a client leaves out subscriptions that have not changed.
            if (!Symbol.OMITS_SUBSCRIPTIONS.isTrue(heartbeat)) {
                connection.attr(CONSUMERS).set(consumers(heartbeat, request.getLanguage()));
            }
            groups.addAll(consumersOf(connection).keySet());
            if (!consumersOf(connection).isEmpty() && senders.add(connection)) {
                connection.closeFuture().addListener(closed -> senders.remove(connection));
            }
        } catch (RuntimeException | LinkageError e) {
            connection.attr(CONSUMERS).set(Collections.emptyMap());
            if (!hasLogged.getAndSet(true)) {
                logger.warn("cannot read a heartbeat from " + connection.remoteAddress()
                        + ", so its subscriptions are unknown; this is logged only once: " + e);
            }
        }
    }

    private static Map<String, Subscriber> consumers(Object heartbeat, LanguageCode language) {
        Map<String, Subscriber> consumers = new HashMap<>();
        String clientId = text(heartbeat, Symbol.CLIENT_ID);
        for (Object consumer : elements(heartbeat, Symbol.CONSUMERS)) {
            String model = text(consumer, Symbol.CONSUMER_MODEL);
            if (model.equals("CLUSTERING") || model.equals("BROADCASTING")) {
                Map<String, String> filters = new HashMap<>();
                elements(consumer, Symbol.SUBSCRIPTIONS)
                        .forEach(each -> filters.put(
                                text(each, Symbol.SUBSCRIBED_TOPIC),
                                filter(text(each, Symbol.FILTER_TYPE), text(each, Symbol.FILTER))));
                String type = text(consumer, Symbol.CONSUMER_TYPE);
                Style style = model.equals("BROADCASTING")
                        ? Style.BROADCASTING
                        : type.equals("CONSUME_ACTIVELY") ? Style.PULL : Style.PUSH;
                // The Java push consumer also commits after an empty pull, in correctTagsOffset.
                boolean isJavaPush = language == LanguageCode.JAVA && type.equals("CONSUME_PASSIVELY");
                consumers.put(
                        text(consumer, Symbol.CONSUMER_GROUP), new Subscriber(clientId, style, filters, isJavaPush));
            }
        }
        return consumers;
    }

    private static String text(Object target, Symbol getter) {
        return Objects.toString(getter.call(target), "");
    }

    /** Returns a filter's text, which is the same for the same tags in any order, and for the same SQL however it is spaced. */
    static String filter(String type, String expression) {
        if (type.equals(SqlFilter.TYPE)) {
            StringJoiner tokens = new StringJoiner(" ", type + ": ", "");
            for (Matcher token = SQL_TOKEN.matcher(expression); token.find(); ) {
                tokens.add(
                        token.group(1) == null ? token.group() : token.group().toUpperCase(Locale.ROOT));
            }
            return tokens.toString();
        }
        String tags = Arrays.stream(expression.split("\\|\\|"))
                .map(String::trim)
                .filter(tag -> !tag.isEmpty())
                .distinct()
                .sorted()
                .collect(Collectors.joining(" || "));
        return tags.isEmpty() ? "*" : tags;
    }

    private static Collection<?> elements(Object target, Symbol getter) {
        Object elements = getter.call(target);
        return elements == null ? Collections.emptySet() : (Collection<?>) elements;
    }

    /** Returns the consumers in a connection's last heartbeat, by group. */
    public static Map<String, Subscriber> consumersOf(Channel connection) {
        Map<String, Subscriber> consumers = connection.attr(CONSUMERS).get();
        return consumers == null ? Collections.emptyMap() : consumers;
    }

    /** Returns the connections whose last heartbeat had a consumer of this group. */
    Set<Channel> senders(String group) {
        return senders.stream()
                .filter(connection -> consumersOf(connection).containsKey(group))
                .collect(Collectors.toSet());
    }

    /**
     * Returns the consumers of each group whose consumers are all known.
     *
     * @param connections returns the connections of a group's consumers
     */
    Map<String, List<Subscriber>> subscribers(Function<String, Set<Channel>> connections) {
        Map<String, List<Subscriber>> byGroup = new HashMap<>();
        for (String group : new ArrayList<>(groups)) {
            List<Subscriber> known = new ArrayList<>();
            boolean complete = true;
            boolean isConnected = false;
            for (Channel connection : connections.apply(group)) {
                // A heartbeat that is processed after its connection has closed leaves that registered for 2 minutes.
                if (!connection.isOpen()) {
                    continue;
                }
                Subscriber consumer = consumersOf(connection).get(group);
                isConnected |= consumer != null;
                if (consumer == null) {
                    complete = false;
                } else {
                    known.add(consumer);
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
                Subscriber consumer = consumersOf(connection).get(group);
                if (consumer != null && consumer.style == style && connection.isOpen()) {
                    byGroup.computeIfAbsent(group, absent -> new HashSet<>()).addAll(consumer.filters.keySet());
                }
            }
        }
        return byGroup;
    }
}
