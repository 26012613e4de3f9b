package io.tidemark.cli;

import io.tidemark.core.protocol.lag.GroupLagBody.Position;
import io.tidemark.core.protocol.lag.GroupLagSummary;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagSeries;
import org.jspecify.annotations.Nullable;

/** Lag with only the members that older nodes send. */
final class OlderLag {

    private OlderLag() {}

    static GroupLagSummary summary(
            String group,
            int topics,
            long positions,
            int brokers,
            long movedMillis,
            long committedMillis,
            GroupStatus status,
            @Nullable Long lag,
            @Nullable Long lagMillis,
            long unknownPositions,
            LagSeries series) {
        return new GroupLagSummary(
                group,
                topics,
                positions,
                brokers,
                movedMillis,
                committedMillis,
                status,
                lag,
                lagMillis,
                unknownPositions,
                series,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    static Position position(
            String broker,
            String topic,
            int queueId,
            long offset,
            boolean held,
            long movedMillis,
            GroupStatus status,
            @Nullable Long queueStart,
            @Nullable Long queueEnd,
            @Nullable Long lag,
            @Nullable Long lagMillis,
            @Nullable Long reportAgeMillis) {
        return new Position(
                broker,
                topic,
                queueId,
                offset,
                held,
                movedMillis,
                status,
                queueStart,
                queueEnd,
                lag,
                lagMillis,
                reportAgeMillis,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }
}
