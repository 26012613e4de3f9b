package io.tidemark.server.guard;

import static java.util.stream.Collectors.toMap;

import io.tidemark.core.protocol.BrokerListBody.Broker;
import io.tidemark.core.protocol.lag.BrokerCatalog;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.TopicFacts;
import io.tidemark.server.guard.OperatorChange.Target;
import io.tidemark.server.lag.LagView;
import io.tidemark.server.lag.NodeLag;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.verdict.BrokerMembers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** The brokers, as this node knows them at one moment. A parameter {@code broker} is the name in the table. Not thread-safe. */
final class Site {

    /** A master in contact writes at least every 1.5 s. It is listed as attached for longer, which would let too many changes wait. */
    private static final long SILENT_MILLIS = 3_000;

    final BrokerNames names;

    /** The brokers that have a claim. */
    final Map<String, Broker> claimed;

    /** The brokers that the plug-in has found in its RocketMQ clusters, by the names that clients see. */
    final Set<String> neighbours;

    final Predicate<Broker> isForcedToObserve;
    final Predicate<String> isForgotten;

    private final LagView reports;
    private final NodeLag lag;
    private final Duration factsAge;

    // A change has many positions of one topic, and each lookup in a report decodes a part of it.
    private final Map<List<String>, Optional<TopicFacts>> facts = new HashMap<>();
    private final Map<List<String>, List<QueueReportBody.Queue>> queues = new HashMap<>();

    /** @param factsAge how old the facts of a topic may be */
    Site(BrokerNames names, BrokerMembers members, Predicate<String> isForgotten, NodeLag lag, Duration factsAge) {
        this.names = names;
        this.claimed = members.states().stream()
                .collect(toMap(broker -> broker.defaultBroker() ? "" : broker.broker(), Function.identity()));
        this.neighbours = members.neighbours();
        this.isForcedToObserve = members::isForcedToObserve;
        this.isForgotten = isForgotten;
        this.reports = lag.view();
        this.lag = lag;
        this.factsAge = factsAge;
    }

    static boolean isSilent(Broker broker) {
        return !broker.attached() || broker.lastWriteAgeMillis() >= SILENT_MILLIS;
    }

    boolean isSilent(String broker) {
        Broker claim = claimed.get(broker);
        return claim != null && isSilent(claim);
    }

    boolean observes(String broker) {
        Broker claim = claimed.get(broker);
        return claim != null && claim.observing();
    }

    /** Whether the broker would report a topic's facts now. */
    boolean takesQuestions(String broker) {
        return claimed.containsKey(broker) && !isSilent(broker) && reports.takesQuestions(broker);
    }

    /** Returns a broker's catalog. That of a silent broker is its last one. */
    Optional<BrokerCatalog> catalog(String broker) {
        return reports.catalog(broker, isSilent(broker));
    }

    Optional<TopicFacts> facts(String broker, String topic) {
        return facts.computeIfAbsent(
                List.of(broker, topic), key -> lag.inquiries().recent(broker, topic, factsAge));
    }

    /** Returns the end of a target's queue, at its broker's last report. */
    Optional<Long> end(Target target) {
        int queueId = target.key().queueId();
        return facts(target.broker(), target.topic())
                .flatMap(topic -> topic.queue(queueId))
                .map(TopicFacts.Queue::end)
                .or(() -> queues
                        .computeIfAbsent(
                                List.of(target.broker(), target.topic()),
                                key -> reports.queues(target.broker(), target.topic(), isSilent(target.broker())))
                        .stream()
                        .filter(queue -> queue.queueId() == queueId)
                        .map(QueueReportBody.Queue::end)
                        .findFirst());
    }
}
