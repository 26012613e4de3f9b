package io.tidemark.scenarios.month;

import static java.util.Objects.requireNonNull;

import io.tidemark.scenarios.month.Application.Kind;
import io.tidemark.scenarios.rocketmq.Broker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.client.exception.MQClientException;
import org.jspecify.annotations.Nullable;

/**
 * A consumer group, and the oracle of what it must get. The oracle knows only the sent messages, the group's filter, and the meaning of the
 * operator's changes. One thread at a time uses a group, apart from its listener.
 */
final class Group implements AutoCloseable {

    final String name;
    final Kind kind;
    final List<String> tags;

    /** The topics in which it has offsets. */
    final List<String> topics;

    private final Site site;
    private List<String> subscribed;
    private @Nullable Application application;

    /** Where the group must continue. Its real offset may be lower by messages that its filter drops. */
    private final SortedMap<Queue, Integer> next = new TreeMap<>();

    private final Set<Queue> moved = new HashSet<>();

    /** The number of deliveries of each body. */
    private final Map<String, Integer> expected = new HashMap<>();

    private final Map<String, Integer> received = new ConcurrentHashMap<>();

    Group(Site site, String name, Kind kind, List<String> tags, List<String> topics) throws IOException {
        this.site = site;
        this.name = name;
        this.kind = kind;
        this.tags = tags;
        this.topics = topics;
        this.subscribed = topics;
        site.createGroup(name);
        site.queues(topics).forEach(queue -> next.put(queue, 0));
        for (Broker broker : site.masters()) {
            for (String topic : kind == Kind.POP ? topics : List.<String>of()) {
                broker.admin().usePop(topic, name);
            }
        }
    }

    boolean isRunning() {
        return application != null;
    }

    void start() throws MQClientException {
        application = new Application(
                site.stage.nameServer().address(), name, kind, subscribed, String.join(" || ", tags), this::process);
    }

    /** Stops the group. It leaves this topic's offsets behind when it starts again. */
    void drop(String topic) {
        close();
        subscribed = subscribed.stream().filter(each -> !each.equals(topic)).toList();
    }

    private boolean process(String body) {
        return !fails(body, received.merge(body, 1, Integer::sum));
    }

    private boolean fails(String body, int delivery) {
        return body.endsWith(Sent.Fate.POISON.name())
                ? kind == Kind.PUSH
                : body.endsWith(Sent.Fate.FLAKY.name()) && delivery == 1 && kind != Kind.LITE_PULL;
    }

    SortedMap<Queue, Integer> positions() {
        return new TreeMap<>(next);
    }

    void move(Map<Queue, Integer> targets) {
        next.putAll(targets);
        moved.addAll(targets.keySet());
    }

    /** Whether an earlier reset may still wait in this queue. The oracle does not know when a consumer has followed it. */
    boolean wasMoved(Queue queue) {
        return moved.contains(queue);
    }

    /** Expects all messages that the running group has yet to read. A failed one is retried once. */
    void read() {
        for (Queue queue : isRunning() ? site.queues(subscribed) : List.<Queue>of()) {
            for (Sent message :
                    subscribedBetween(queue, requireNonNull(next.put(queue, site.end(queue))), site.end(queue))) {
                if (fails(message.body(), expected.merge(message.body(), 1, Integer::sum))) {
                    expected.merge(message.body(), 1, Integer::sum);
                }
            }
        }
    }

    private List<Sent> subscribedBetween(Queue queue, int from, int to) {
        return site.messages(queue).subList(Math.min(from, to), Math.max(from, to)).stream()
                .filter(message -> tags.contains(message.tag()))
                .toList();
    }

    /** Whether the group would get the same messages from this offset as from where it must continue. */
    boolean isAt(Queue queue, long offset) {
        return offset <= site.end(queue)
                && subscribedBetween(queue, (int) offset, requireNonNull(next.get(queue)))
                        .isEmpty();
    }

    /** Describes the bodies that came too often. More time cannot correct that. */
    Optional<String> surplus() {
        return describe("came too often", 1);
    }

    /** Describes what the listener or the brokers' tables still lack. */
    Optional<String> shortfall() throws IOException {
        List<String> wrong = new ArrayList<>();
        for (Broker broker : site.masters()) {
            var table = broker.admin().offsetTable();
            next.forEach((queue, offset) -> {
                long stored = table.getOrDefault(queue.topic() + "@" + name, new TreeMap<>())
                        .getOrDefault(queue.id(), 0L);
                if (queue.broker().equals(broker.name()) && !isAt(queue, stored)) {
                    wrong.add(queue + " at " + stored + ", expected " + offset);
                }
            });
            // A retry's offset that is committed late would look like a repeat after the next stop.
            String retries = "%RETRY%" + name;
            long end = broker.admin().ends(retries, 1).getOrDefault(0, 0L);
            if (isRunning()
                    && table.getOrDefault(retries + "@" + name, new TreeMap<>()).getOrDefault(0, 0L) < end) {
                wrong.add(broker.name() + "/" + retries + " before " + end);
            }
        }
        return describe("are missing", -1)
                .or(() -> wrong.isEmpty() ? Optional.empty() : Optional.of(name + " has " + wrong));
    }

    private Optional<String> describe(String fault, int sign) {
        TreeSet<String> bodies = new TreeSet<>(expected.keySet());
        bodies.addAll(received.keySet());
        bodies.removeIf(
                body -> Integer.signum(received.getOrDefault(body, 0) - expected.getOrDefault(body, 0)) != sign);
        return bodies.isEmpty()
                ? Optional.empty()
                : Optional.of("%s: %d bodies %s, such as %s"
                        .formatted(
                                name,
                                bodies.size(),
                                fault,
                                bodies.stream()
                                        .limit(4)
                                        .map(body -> "%s (%d of %d)"
                                                .formatted(
                                                        body,
                                                        received.getOrDefault(body, 0),
                                                        expected.getOrDefault(body, 0)))
                                        .toList()));
    }

    int deliveries() {
        return received.values().stream().mapToInt(Integer::intValue).sum();
    }

    @Override
    public void close() {
        if (application != null) {
            application.close();
            application = null;
        }
    }
}
