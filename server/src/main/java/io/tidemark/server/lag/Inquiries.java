package io.tidemark.server.lag;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.tidemark.core.protocol.lag.TopicFacts;
import io.tidemark.raft.PeerMessages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks brokers for the present facts of topics. A node cannot connect to a broker, so a question travels in the response to the broker's
 * next write, at whichever node, and the facts come with a report that the broker sends at once. Thread-safe; never blocks.
 */
public final class Inquiries {

    private static final Logger LOG = LoggerFactory.getLogger(Inquiries.class);

    /** A master writes at least every 1.5 s, and a client waits 3.5 s for a response. */
    public static final Duration TIMEOUT = Duration.ofMillis(2_500);

    /** The most topics that one response asks a broker about. */
    private static final int TOPICS_MAX = 1_000;

    /** A message on this channel has the broker's name, and then the topics, with commas between all. */
    private static final String CHANNEL = "topic-inquiries";

    private final LongSupplier nanoClock;

    // All by the broker's name in the table.
    private final Map<String, Unsent> unsent = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Received>> facts = new HashMap<>();
    private final List<Waiter> waiters = new ArrayList<>();

    /** Null until {@link #start}. */
    private volatile @Nullable PeerMessages peers;

    private record Unsent(Set<String> topics, long nanos) {}

    private record Received(TopicFacts facts, long nanos) {}

    private record Waiter(String broker, Set<String> topics, CompletableFuture<Boolean> done) {}

    Inquiries(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    void start(PeerMessages members) {
        members.serve(CHANNEL, message -> {
            List<String> names = List.of(new String(message, US_ASCII).split(",", -1));
            queue(names.get(0), names.subList(1, names.size()));
            return CompletableFuture.completedFuture(new byte[0]);
        });
        peers = members;
    }

    /** Asks a broker about some topics. The result completes when their facts have come, or with false after {@link #TIMEOUT}. */
    public CompletableFuture<Boolean> ask(String broker, Set<String> topics) {
        Set<String> asked = topics.stream().limit(TOPICS_MAX).collect(Collectors.toCollection(HashSet::new));
        byte[] message = (broker + "," + String.join(",", asked)).getBytes(US_ASCII);
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        synchronized (this) {
            waiters.add(new Waiter(broker, asked, done));
            queue(broker, asked);
        }
        PeerMessages members = peers;
        for (CompletableFuture<byte[]> response :
                members == null ? List.<CompletableFuture<byte[]>>of() : members.askOthers(CHANNEL, message, TIMEOUT)) {
            var unused = response.exceptionally(cause -> {
                LOG.debug("cannot relay a question to broker='{}'", broker, cause);
                return new byte[0];
            });
        }
        return done.completeOnTimeout(false, TIMEOUT.toMillis(), MILLISECONDS);
    }

    private void queue(String broker, Collection<String> topics) {
        unsent.compute(broker, (same, earlier) -> {
            Set<String> all = new HashSet<>(topics);
            all.addAll(earlier == null || isOver(earlier.nanos(), TIMEOUT) ? Set.of() : earlier.topics());
            return new Unsent(all, nanoClock.getAsLong());
        });
    }

    /** Returns the topics to ask a broker about, with commas between them, or "". Each is returned once. */
    public String take(String broker) {
        Unsent question = unsent.remove(broker);
        return question == null || isOver(question.nanos(), TIMEOUT)
                ? ""
                : question.topics().stream().limit(TOPICS_MAX).collect(Collectors.joining(","));
    }

    /** Keeps the facts in a broker's report. They outlive it, because the next report may follow at once. */
    void add(String broker, Map<String, TopicFacts> reported) {
        List<Waiter> complete;
        synchronized (this) {
            reported.forEach((topic, its) -> facts.computeIfAbsent(broker, first -> new HashMap<>())
                    .put(topic, new Received(its, nanoClock.getAsLong())));
            waiters.stream()
                    .filter(waiter -> waiter.broker().equals(broker))
                    .forEach(waiter -> waiter.topics().removeIf(reported::containsKey));
            complete =
                    waiters.stream().filter(waiter -> waiter.topics().isEmpty()).toList();
        }
        complete.forEach(waiter -> waiter.done().complete(true));
    }

    /** Returns a topic's facts if a broker has reported them within a time of at most twice the {@link #TIMEOUT}. */
    public synchronized Optional<TopicFacts> recent(String broker, String topic, Duration age) {
        return Optional.ofNullable(facts.getOrDefault(broker, Map.of()).get(topic))
                .filter(received -> !isOver(received.nanos(), age))
                .map(Received::facts);
    }

    /** Releases the memory of what is over. */
    synchronized void expire() {
        unsent.values().removeIf(question -> isOver(question.nanos(), TIMEOUT));
        waiters.removeIf(waiter -> waiter.done().isDone());
        facts.values()
                .forEach(topics ->
                        topics.values().removeIf(received -> isOver(received.nanos(), TIMEOUT.multipliedBy(2))));
        facts.values().removeIf(Map::isEmpty);
    }

    private boolean isOver(long sinceNanos, Duration lifetime) {
        return nanoClock.getAsLong() - sinceNanos > lifetime.toNanos();
    }
}
