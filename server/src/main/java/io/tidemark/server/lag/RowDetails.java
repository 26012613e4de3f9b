package io.tidemark.server.lag;

import static io.tidemark.server.lag.PositionStanding.UNKNOWN;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.lag.LagCause;
import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.QueueTurns;
import io.tidemark.core.protocol.lag.ResetObservation;
import io.tidemark.core.protocol.lag.ResetState;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the details of a broker's last report say about one row. Immutable. */
public final class RowDetails {
    private static final RowDetails NONE = new RowDetails("", null);
    private static final QueueDetails.Group UNKNOWN_GROUP = new QueueDetails.Group(UNKNOWN, UNKNOWN, UNKNOWN);
    private static final QueueDetails.Group QUIET_GROUP = new QueueDetails.Group(0, 0, 0);

    private final String key;
    private final @Nullable QueueDetails details;
    private final List<QueueDetails.Position> positions;
    private final List<QueueDetails.Cause> causes;
    private final List<QueueDetails.Read> reads;
    private final List<String> filters;

    private RowDetails(String key, @Nullable QueueDetails details) {
        this.key = key;
        this.details = details;
        this.positions = details == null ? List.of() : ofRow(details.rows(), key);
        this.causes = details == null ? List.of() : ofRow(details.causes(), key);
        this.reads = details == null ? List.of() : ofRow(details.reads(), key);
        this.filters = details == null ? List.of() : ofRow(details.filters(), key);
    }

    /** @param report null if the node has none */
    static RowDetails of(String key, @Nullable Report report) {
        QueueDetails details = report == null ? null : report.body().details();
        return details == null ? NONE : new RowDetails(key, details);
    }

    private static <T> List<T> ofRow(Map<String, List<T>> byRow, String key) {
        return byRow.isEmpty() ? List.of() : byRow.getOrDefault(RowKey.topicAtGroup(key), List.of());
    }

    /** Whether the report has details, and therefore lists every readable queue. */
    boolean isPresent() {
        return details != null;
    }

    /** Returns the lowest queue id that consumers are known not to read. */
    long unreadableFrom() {
        return details == null || details.readable().isEmpty()
                ? Long.MAX_VALUE
                : details.readable().getOrDefault(RowKey.topic(key), Long.MAX_VALUE);
    }

    /** Returns the figures of the row's group on its broker, each of which may be {@link PositionStanding#UNKNOWN}. */
    public QueueDetails.Group group() {
        return details == null
                ? UNKNOWN_GROUP
                : details.groups().getOrDefault(RowKey.group(key), details.truncated() ? UNKNOWN_GROUP : QUIET_GROUP);
    }

    /** Returns the number of a queue's messages that were deleted unread, or {@link PositionStanding#UNKNOWN}. */
    public long expired(int queueId) {
        QueueDetails.Position position = RowLag.find(positions, queueId, QueueDetails.Position::queueId);
        if (position != null) {
            return position.expired();
        }
        return details == null || details.truncated() ? UNKNOWN : 0;
    }

    /** Returns the consumer that has a queue, or null if that is unknown. */
    public QueueDetails.@Nullable Client client(int queueId) {
        QueueDetails.Position position = RowLag.find(positions, queueId, QueueDetails.Position::queueId);
        return position == null ? null : position.client();
    }

    /** Returns the cause that the broker gives for a queue, however briefly its messages have waited; or null. */
    @Nullable
    LagCause cause(int queueId) {
        QueueDetails.Cause cause = RowLag.find(causes, queueId, QueueDetails.Cause::queueId);
        return cause == null ? null : LagCause.ofCode(cause.code());
    }

    /** Returns what the broker has seen of a queue's reset, or null. */
    public QueueDetails.@Nullable Reset observedReset(int queueId) {
        return details == null ? null : RowLag.find(ofRow(details.resets(), key), queueId, QueueDetails.Reset::queueId);
    }

    /** Returns the state that the broker gives for a queue's reset, or null. A plug-in of 0.8.0 gives it only as a cause. */
    @Nullable
    ResetState reset(int queueId) {
        QueueDetails.Reset reset = observedReset(queueId);
        ResetObservation seen = reset == null ? null : ResetObservation.ofCode(reset.observation());
        if (seen != null) {
            return seen.state();
        }
        QueueDetails.Cause cause = RowLag.find(causes, queueId, QueueDetails.Cause::queueId);
        return cause == null ? null : ResetState.ofCode(cause.code());
    }

    /** Returns the filters of the row's consumers if they differ, and otherwise an empty list. */
    public List<String> filters() {
        return filters;
    }

    @Nullable
    QueueTurns turns() {
        return details == null ? null : details.turns();
    }

    /** Returns whether a queue's consumer has begun the message that has waited for long, or null if the broker does not say. */
    QueueTurns.@Nullable Turn turn(int queueId) {
        QueueTurns turns = turns();
        return turns == null ? null : RowLag.find(ofRow(turns.rows(), key), queueId, QueueTurns.Turn::queueId);
    }

    /** Whether the broker is known to have {@code useServerSideResetOffset}. It says so only while a message waits for long. */
    public boolean resetsOnServer() {
        QueueTurns turns = turns();
        return turns != null && turns.resetsOnServer();
    }

    /** Returns what a queue's consumer has pulled after the position's offset, or null if nothing is known. */
    QueueDetails.@Nullable Read read(int queueId) {
        return RowLag.find(reads, queueId, QueueDetails.Read::queueId);
    }
}
