package io.tidemark.server.lag;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.lag.LagCause;
import io.tidemark.core.protocol.lag.QueueDetails;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What this node knows about the queues of one broker at one moment.
 *
 * @param latest the last report, however old; null if this node has none
 * @param beforeRestart the last report before an interruption in the last minute, after which the broker may measure
 *     from zero
 * @param silentMillis for how long the broker has not reported; {@link PositionStanding#UNKNOWN} unless {@link #isSilent}
 * @param observer the master's address if the broker only observes, and otherwise null
 */
record BrokerReport(
        @Nullable Report latest,
        @Nullable Report beforeRestart,
        long silentMillis,
        @Nullable String observer) {
    /** A broker without a claim, from which no report is expected. */
    static final BrokerReport UNCLAIMED = new BrokerReport(null, null, PositionStanding.UNKNOWN, null);

    /** Whether the broker has a claim, but no fresh report under it. */
    boolean isSilent() {
        return silentMillis != PositionStanding.UNKNOWN;
    }

    /** Returns the keys of the rows with a queue that no consumer may have taken, or may read. */
    List<String> unassignedRows(String broker) {
        QueueDetails details = latest == null ? null : latest.body().details();
        return details == null
                ? List.of()
                : details.causes().entrySet().stream()
                        .filter(row -> row.getValue().stream()
                                .map(queue -> LagCause.ofCode(queue.code()))
                                .anyMatch(cause -> cause != null && (cause.isUnassigned() || cause.isRestriction())))
                        .flatMap(row -> storableKey(broker, row.getKey()).stream())
                        .toList();
    }

    /** A broker also reports rows whose names the table would reject. */
    private static Optional<String> storableKey(String broker, String topicAtGroup) {
        try {
            return Optional.of(RowKey.of(broker, topicAtGroup));
        } catch (InvalidPositionException invalidName) {
            return Optional.empty();
        }
    }
}
