package io.tidemark.broker.host.requests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Collections.emptyMap;
import static java.util.Collections.singletonMap;

import io.tidemark.broker.host.remoting.Exchange;
import io.tidemark.broker.host.resets.RocketMqConsumers;
import io.tidemark.broker.sync.Replicator;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.Sender;
import io.tidemark.broker.sync.reset.Resets;
import io.tidemark.broker.sync.table.AdminChanges;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.wire.AdminCommand;
import io.tidemark.broker.wire.AdminCommand.Kind;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.Nullable;

/** Handles the requests with which admin tools reset, clone and delete offsets, and reports their changes. Thread-safe. */
final class AdminHooks {
    /** A queue and its offset in the response to a reset. The keys of that JSON object are objects, which may be quoted. */
    private static final Pattern RESET_QUEUE = Pattern.compile("\"queueId\\\\?\":([0-9]{1,9})[^}]*}\"?:([0-9]{1,18})");

    private final BrokerController controller;
    private final Replicator replicator;
    private final BrokerOffsets offsets;
    private final RocketMqConsumers consumers;
    private final Resets resets;
    private final AdminCommits commits;

    AdminHooks(BrokerController controller, Replicator replicator, BrokerOffsets offsets, RocketMqConsumers consumers) {
        this.controller = controller;
        this.replicator = replicator;
        this.offsets = offsets;
        this.consumers = consumers;
        this.resets = replicator.events().resets();
        this.commits = new AdminCommits(offsets::rows, consumers.pulls::of);
    }

    @Nullable
    RemotingCommand consumeStats(Exchange exchange) throws Exception {
        RemotingCommand response = exchange.process();
        byte[] body = response == null ? null : response.getBody();
        session(exchange).inspected(exchange.field("consumerGroup"), body == null ? "" : new String(body, UTF_8));
        return response;
    }

    /** Reports the offset that the broker has returned for a time or for the end of a queue. */
    void lookedUp(Exchange exchange, long offset) {
        if (isInCommand(exchange)) {
            session(exchange).lookedUp(exchange.field("topic"), (int) exchange.number("queueId"), offset);
        }
    }

    /** Returns the admin tool's command to which a synchronous commit from an unregistered connection belongs, or null. */
    @Nullable
    AdminCommand commandOf(Exchange exchange, String row) {
        return commits.commandOf(
                session(exchange),
                row,
                exchange.queueId(),
                exchange.number("commitOffset"),
                !exchange.field("bname").isEmpty());
    }

    /** Whether the connection has just read a group's progress, as the commands do that take several commits. */
    boolean isInCommand(Exchange exchange) {
        return !session(exchange).inspectedGroup().isEmpty();
    }

    /**
     * Processes a commit, and reports it if it carries out an admin's command.
     *
     * @param own the result of {@link #commandOf}
     */
    @Nullable
    RemotingCommand commit(Exchange exchange, Sender sender, String row, long before, @Nullable AdminCommand own)
            throws Exception {
        int queueId = exchange.queueId();
        long offset = exchange.number("commitOffset");
        AdminCommand command = own != null ? own : resets.carriedOutBy(row, queueId, before, offset);
        try (AdminChanges.Request request =
                command == null ? null : replicator.events().adminChanges().begin(row::equals)) {
            RemotingCommand response = exchange.process();
            // While a server-side reset is pending, the broker ignores commits, and says so only in the remark.
            if (response == null || !Exchange.succeeded(response) || response.getRemark() != null) {
                return response;
            }
            if (request != null && command != null) {
                request.set(command, row, singletonMap(queueId, before), singletonMap(queueId, offset));
            }
            if (sender.isOutsider()) {
                session(exchange).committed(new AdminSession.Commit(row, queueId, before, offset, own));
            }
            return response;
        }
    }

    @Nullable
    RemotingCommand reset(Exchange exchange) throws Exception {
        String row = RowNames.of(exchange.field("topic"), exchange.field("group"));
        AdminSession session = session(exchange);
        // The reset of a single queue begins with a commit of the new offset.
        AdminSession.Commit first =
                session.takeCommit(row, (int) exchange.number("queueId"), exchange.number("offset"));
        AdminCommand command =
                first != null && first.command != null ? first.command : session.single(Kind.RESET, AdminCommits.RESET);
        session.end();
        // RocketMQ leaves a client-side reset to the consumers' commits, and so does an observer.
        boolean movesTable = consumers.usesServerSide() || !replicator.observes();
        replicator.events().beforeChange(row);
        try (AdminChanges.Request request = replicator.events().adminChanges().begin(row::equals)) {
            Map<Integer, Long> before = copy(row);
            RemotingCommand response = exchange.process();
            Map<Integer, Long> targets =
                    response != null && Exchange.succeeded(response) ? resetOffsets(response.getBody()) : emptyMap();
            Map<Integer, Long> moved = new TreeMap<>(movesTable ? targets : emptyMap());
            if (first != null && first.command == null) {
                before.put(first.queueId, first.before);
                moved.putIfAbsent(first.queueId, first.after);
            } else if (first != null && before.getOrDefault(first.queueId, -1L) == first.after) {
                moved.remove(first.queueId);
            }
            resets.adopt(command, row, before, targets);
            request.set(command, row, before, moved);
            if (Exchange.succeeded(response) && offsets.rows().containsKey(row)) {
                replicator.events().reset(row);
            }
            return response;
        }
    }

    /** Returns the new offsets in the response to a reset, by queue id. */
    static Map<Integer, Long> resetOffsets(byte @Nullable [] body) {
        Map<Integer, Long> targets = new TreeMap<>();
        Matcher queue = RESET_QUEUE.matcher(body == null ? "" : new String(body, UTF_8));
        while (queue.find()) {
            targets.put(Integer.valueOf(queue.group(1)), Long.valueOf(queue.group(2)));
        }
        return targets;
    }

    /** A clone without a topic covers all topics of its source. */
    @Nullable
    RemotingCommand cloneGroup(Exchange exchange) throws Exception {
        String topic = exchange.field("topic");
        String group = exchange.field("destGroup");
        Predicate<String> selected = row -> RowNames.group(row).equals(group)
                && (topic.isEmpty() || RowNames.topic(row).equals(topic));
        AdminSession session = session(exchange);
        replicator.events().beforeChange(RowNames.of(topic, group));
        try (AdminChanges.Request request = replicator.events().adminChanges().begin(selected)) {
            Map<String, Map<Integer, Long>> before = copy(selected);
            Set<Object> old = Collections.newSetFromMap(new IdentityHashMap<>());
            before.keySet().forEach(row -> old.add(offsets.rows().get(row)));
            RemotingCommand response = exchange.process();
            if (Exchange.succeeded(response)) {
                AdminCommand command = session.single(Kind.CLONE, AdminCommits.cloneReason(exchange.field("srcGroup")));
                copy(selected).forEach((row, after) -> {
                    // The broker gives each row that it clones a new map. A commit changes the old one.
                    if (!old.contains(offsets.rows().get(row))) {
                        request.replaced(command, row, before.getOrDefault(row, emptyMap()), after);
                        resets.cancel(row);
                    }
                    replicator.events().reset(row);
                });
            }
            return response;
        }
    }

    @Nullable
    RemotingCommand deleteGroups(Exchange exchange) throws Exception {
        DeleteRequest groups = new DeleteRequest(exchange, "groupName");
        Predicate<String> ofGroups = row -> groups.names.contains(RowNames.group(row));
        Map<String, List<String>> rowsByGroup = rows(ofGroups).collect(Collectors.groupingBy(RowNames::group));
        RemotingCommand response =
                delete(exchange, Kind.DELETE, groups, "group deleted at the broker", ofGroups, Exchange::process);
        for (String group : groups.names) {
            Set<String> deleted = new HashSet<>(rowsByGroup.getOrDefault(group, Collections.emptyList()));
            deleted.removeIf(offsets.rows()::containsKey);
            if (!deleted.isEmpty() || (Exchange.succeeded(response) && groups.cleansOffsets)) {
                replicator.events().deletedGroup(group, deleted);
            }
        }
        return response;
    }

    /** Removes the offsets of deleted topics. RocketMQ 4.9 keeps them, and a new topic of the same name would start at them. */
    @Nullable
    RemotingCommand deleteTopics(Exchange exchange) throws Exception {
        DeleteRequest topics = new DeleteRequest(exchange, "topic");
        // The broker also deletes the retry topics of POP, whose names end with the topic's.
        Predicate<String> affected = row -> topics.names.contains(RowNames.topic(row))
                || (row.startsWith("%RETRY%") && topics.names.stream().anyMatch(topic -> row.contains(topic + '@')));
        Set<String> deleted =
                topics.names.stream().filter(this::hasTopic).collect(Collectors.toCollection(HashSet::new));
        RemotingCommand response =
                delete(exchange, Kind.REWIND, topics, "topic deleted at the broker", affected, same -> {
                    RemotingCommand stock = exchange.process();
                    if (Exchange.succeeded(stock)) {
                        deleted.addAll(topics.names);
                    } else {
                        // A request can fail after it has deleted some topics.
                        deleted.removeIf(this::hasTopic);
                    }
                    if (!replicator.observes()) {
                        rows(row -> deleted.contains(RowNames.topic(row))).forEach(offsets::remove);
                    }
                    return stock;
                });
        deleted.forEach(replicator.events()::deletedTopic);
        return response;
    }

    private boolean hasTopic(String topic) {
        return controller.getTopicConfigManager().selectTopicConfig(topic) != null;
    }

    private @Nullable RemotingCommand delete(
            Exchange exchange,
            Kind kind,
            DeleteRequest subject,
            String reason,
            Predicate<String> affected,
            Exchange.Handler handler)
            throws Exception {
        try (AdminChanges.Request request = replicator.events().adminChanges().begin(affected)) {
            Map<String, Map<Integer, Long>> deleted = copy(affected);
            RemotingCommand response = handler.handle(exchange);
            deleted.keySet().removeIf(offsets.rows()::containsKey);
            AdminCommand command =
                    session(exchange).continued(kind, subject.names.toString(), reason, deleted.keySet());
            deleted.forEach((row, before) -> {
                request.replaced(command, row, before, emptyMap());
                resets.cancel(row);
            });
            return response;
        }
    }

    private static AdminSession session(Exchange exchange) {
        return AdminSession.of(exchange.connection.channel());
    }

    private Stream<String> rows(Predicate<String> selected) {
        return offsets.rows().keySet().stream().filter(selected);
    }

    private Map<String, Map<Integer, Long>> copy(Predicate<String> selected) {
        Map<String, Map<Integer, Long>> rows = new TreeMap<>();
        rows(selected).forEach(row -> rows.put(row, copy(row)));
        return rows;
    }

    private Map<Integer, Long> copy(String row) {
        Map<Integer, Long> live = offsets.rows().get(row);
        return live == null ? new TreeMap<>() : new TreeMap<>(live);
    }
}
