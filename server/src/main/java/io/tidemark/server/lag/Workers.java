package io.tidemark.server.lag;

import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.QueueTurns;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The consumers that work off a backlog, on any broker. A consumer's threads serve its queues on all brokers in turn. Immutable. */
final class Workers {
    private final List<QueueTurns> turns;

    Workers(Collection<BrokerReport> brokers) {
        turns = brokers.stream()
                .filter(broker -> !broker.isSilent())
                .map(BrokerReport::latest)
                .filter(Objects::nonNull)
                .map(report -> report.body().details())
                .filter(Objects::nonNull)
                .map(QueueDetails::turns)
                .filter(ofBroker -> ofBroker != null && !ofBroker.workers().isEmpty())
                .toList();
    }

    /**
     * Returns for how long the messages that a consumer now finishes have waited for its threads, or {@link PositionStanding#UNKNOWN}.
     *
     * @param also the turns of a report that counts even if it is old
     */
    long queuedMillis(String group, String clientId, @Nullable QueueTurns also) {
        return Stream.concat(turns.stream(), Stream.ofNullable(also))
                .flatMap(ofBroker -> ofBroker.workers().getOrDefault(group, List.of()).stream())
                .filter(worker -> worker.clientId().equals(clientId))
                .mapToLong(QueueTurns.Worker::queuedMillis)
                .max()
                .orElse(PositionStanding.UNKNOWN);
    }
}
