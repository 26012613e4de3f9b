package io.tidemark.core.protocol.lag;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.tidemark.core.protocol.GroupListBody;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The status and totals of one group. The first six components are those of {@link GroupListBody.Group}.
 *
 * @param lag the number of messages after the group's offsets; null if unknown. It is a lower bound if
 *     {@code unknownPositions} is above 0, and is then never 0
 * @param lagMillis the age of the oldest unconsumed message; null if unknown
 * @param unknownPositions the number of positions whose lag is unknown
 * @param series the last 5 minutes in a listing, and the last hour in a description. Always covers the whole group
 * @param unknownMillis for how long a broker of the group has not reported; null unless that makes the status unknown.
 *     {@code status} is then the last known one
 * @param noLastStatus true if the status is unknown and the node has no last known one; otherwise null
 * @param consumers the highest number of consumers that are connected to one of the group's brokers; null if unknown
 * @param deadLetters the number of messages that have ever entered the group's dead-letter queues; null if unknown
 * @param deadLettersPerMinute the mean of the last 5 minutes, rounded up; null if unknown
 * @param expired the number of messages that brokers recently deleted before the group read them; null if unknown
 * @param causes up to 10 topics for the {@linkplain LagCause#token token} of each cause; null if no queue has a cause
 * @param stranded the number of unread messages in queues that are not readable; null if none are known
 * @param uncommitted how many messages of the lag have been read; null if none are known to be
 * @param inPerSecond the rate at which the group's queues have grown in the last 30 to 60 s; null if unknown. Like the next
 *     two, it covers the whole group
 * @param outPerSecond the rate at which the group has read in that time
 * @param catchUpMillis the time until no message is unread, at those rates; null if they are unknown or it never is
 * @param retriedPercent the share of retries and dead letters among the messages that a failing group gets; null for any other group
 * @param needsAttention whether the page and {@code tidemark status} warn of the group; null from a node of 0.8.0
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record GroupLagSummary(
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
        LagSeries series,
        @Nullable Long unknownMillis,
        @Nullable Boolean noLastStatus,
        @Nullable Long consumers,
        @Nullable Long deadLetters,
        @Nullable Long deadLettersPerMinute,
        @Nullable Long expired,
        @Nullable Map<String, List<String>> causes,
        @Nullable Long stranded,
        @Nullable Long uncommitted,
        @Nullable Double inPerSecond,
        @Nullable Double outPerSecond,
        @Nullable Long catchUpMillis,
        @Nullable Integer retriedPercent,
        @Nullable Boolean needsAttention) {
    public GroupLagSummary {
        Objects.requireNonNull(group, "group");
        Objects.requireNonNull(status, "status");
        Objects.requireNonNull(series, "series");
    }
}
