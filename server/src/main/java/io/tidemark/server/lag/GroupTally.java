package io.tidemark.server.lag;

import static io.tidemark.server.lag.PositionStanding.UNKNOWN;
import static io.tidemark.server.lag.PositionStanding.orNull;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.lag.GroupLagSummary;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagCause;
import io.tidemark.core.protocol.lag.LagSeries;
import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.QueueReportBody.Queue;
import io.tidemark.table.OffsetRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Adds up the rows of one group. Not thread-safe. */
public final class GroupTally {
    /** A group that has been stopped for this long would otherwise need attention for good. */
    private static final long ABANDONED_MILLIS = 3_600_000;

    /** Orders groups by severity, then by their last known lag. */
    static final Comparator<GroupTally> WORST_FIRST = Comparator.<GroupTally>comparingInt(
                    tally -> -tally.standing().severity())
            .thenComparingLong(tally -> -tally.lastKnown.lag())
            .thenComparing(GroupTally::group);

    private final String group;
    private final int retriedPercent;

    /** The table owns their keys. Names are extracted from them only for the groups in a response. */
    private final List<LagSample.Row> rows = new ArrayList<>(1);

    private final LagSum current = new LagSum();

    /** Also covers silent brokers, so that no metric falls because a report is missing. */
    private final LagSum lastKnown = new LagSum();

    /** The brokers whose dead letters have been added; null while there is none. */
    private @Nullable Set<String> counted;

    private GroupStatus status;
    private long positions;
    private long unknownPositions;
    private long movedSeconds;
    private long committedSeconds;
    private long silentMillis = UNKNOWN;
    private boolean stalledNow;
    private boolean someStatusLost;
    private long consumers = UNKNOWN;
    private boolean someConsumersUnknown;
    private long deadLetters = UNKNOWN;
    private long deadLettersPerMinute = UNKNOWN;
    private boolean someDeadLettersLost;
    private long expired = UNKNOWN;
    private long stranded;
    private long uncommitted;

    /** Whether a broker's last report has the group's consumers running. */
    private boolean running;

    // The sums over the reported queues: their number, their ends, and the messages that the group has yet to read.
    private long reportedQueues;
    private long ends;
    private long unread;

    /** The messages that the group has read from its retry topics. Those are no progress, so the sums above leave them out. */
    private long retried;

    /** Null while no queue has a cause. */
    private @Nullable CauseTally causes;

    /** The number of {@link #rows} that the table has. They precede the missing rows. */
    private int storedRows;

    /** @param retriedPercent 0 unless the group is failing */
    GroupTally(String group, int retriedPercent) {
        this.group = group;
        this.retriedPercent = retriedPercent;
        this.status = retriedPercent > 0 ? GroupStatus.FAILING : GroupStatus.IDLE;
    }

    public void add(RowLag row) {
        OffsetRow offsets = row.offsets();
        positions += offsets.size();
        storedRows += offsets.size() > 0 ? 1 : 0;
        movedSeconds = Math.max(movedSeconds, offsets.movedSeconds());
        committedSeconds = Math.max(committedSeconds, offsets.committedSeconds());
        silentMillis = Math.max(silentMillis, row.unknownMillis());
        LagSum ofRow = new LagSum();
        for (int i = 0; i < offsets.size(); i++) {
            PositionStanding position = row.lastKnown(i);
            if (row.isUnknown() || !position.isReported()) {
                unknownPositions++;
            }
            someStatusLost |= row.hasNoLastStatus(i);
            expired = LagSum.plus(expired, row.expired(offsets.queueId(i)));
            add(row, offsets.queueId(i), position, ofRow);
        }
        for (Queue queue : row.queuesWithoutOffset()) {
            add(row, queue.queueId(), row.lastKnown(queue), ofRow);
        }
        rows.add(new LagSample.Row(row.key(), ofRow.lag(), ofRow.lagMillis()));
        lastKnown.add(ofRow.lag(), ofRow.lagMillis());
        current.add(row.isUnknown() ? UNKNOWN : ofRow.lag(), row.isUnknown() ? UNKNOWN : ofRow.lagMillis());
        addBroker(row);
    }

    private void add(RowLag row, int queueId, PositionStanding position, LagSum ofRow) {
        if (position.status().severity() > status.severity()) {
            status = position.status();
        }
        LagCause cause = position.cause();
        if (cause != null && !row.isUnknown()) {
            causes = causes == null ? new CauseTally() : causes;
            causes.add(cause, RowKey.topic(row.key()));
            stranded = LagSum.plus(stranded, position.stranded());
        }
        stalledNow |= position.status() == GroupStatus.STALLED && !row.isUnknown();
        if (!position.isReported() || !row.isUnreadDeadLetters()) {
            ofRow.add(position.lag(), position.lagMillis());
        }
        if (position.isReported() && !row.isUnknown() && !row.isUnreadDeadLetters()) {
            uncommitted = LagSum.plus(uncommitted, row.uncommitted(position, queueId, true));
            reportedQueues++;
            long left = position.lag() - row.uncommitted(position, queueId, false);
            if (row.isRetries()) {
                retried += position.queueEnd() - left;
            } else {
                ends += position.queueEnd();
                unread += left;
            }
        }
    }

    /** Adds the group's figures on the row's broker, unless another row has done so. */
    private void addBroker(RowLag row) {
        QueueDetails.Group figures = row.details().group();
        long online = row.isUnknown() ? UNKNOWN : figures.consumers();
        running |= row.details().isPresent() && figures.consumers() != 0;
        consumers = Math.max(consumers, online);
        someConsumersUnknown |= online == UNKNOWN;
        someDeadLettersLost |= figures.deadLetters() == UNKNOWN
                && (row.isUnknown() || row.details().isPresent());
        if (figures.deadLetters() > 0) {
            counted = counted == null ? new HashSet<>() : counted;
            if (!counted.add(RowKey.broker(row.key()))) {
                return;
            }
        }
        deadLetters = LagSum.plus(deadLetters, figures.deadLetters());
        if (!row.isUnknown()) {
            deadLettersPerMinute = LagSum.plus(deadLettersPerMinute, figures.deadLettersPerMinute());
        }
    }

    public String group() {
        return group;
    }

    /** Returns the status of the worst position, and what else decides the group's place in a listing. */
    public LagStanding standing() {
        return new LagStanding(
                status,
                unknownMillis() != UNKNOWN,
                deadLettersPerMinute > 0 || expired > 0 || (causes != null && causes.hasAbandoned()));
    }

    /** No silent broker can make a stalled group's status better or worse, so that status is known. */
    private long unknownMillis() {
        return stalledNow ? UNKNOWN : silentMillis;
    }

    private boolean hasNoLastStatus() {
        return someStatusLost && !standing().hasStatus();
    }

    /** Returns the sum of the known lags, or {@link PositionStanding#UNKNOWN} if it is 0 and some lag is unknown. */
    public long lag() {
        return current.lag();
    }

    private long consumers() {
        return consumers == 0 && someConsumersUnknown ? UNKNOWN : consumers;
    }

    /** A sum without one of its brokers would jump when that broker reports again. */
    private long deadLetters() {
        return someDeadLettersLost ? UNKNOWN : deadLetters;
    }

    /** Returns when an offset last moved, in milliseconds since the epoch; 0 if that is unknown. */
    public long movedMillis() {
        return 1_000 * movedSeconds;
    }

    /** Whether a broker has reported any of the group's queues, or is expected to. */
    boolean isReported() {
        return unknownPositions < positions || silentMillis != UNKNOWN;
    }

    boolean isRunning() {
        return running;
    }

    /** Returns when an offset last moved or was committed, in milliseconds since the epoch; 0 if that is unknown. */
    long usedMillis() {
        return 1_000 * Math.max(movedSeconds, committedSeconds);
    }

    /** Returns the sums from whose change the group's rates follow. */
    GroupActivity.Totals totals(long nowMillis) {
        return new GroupActivity.Totals(nowMillis, reportedQueues, ends, unread, retried, deadLetters());
    }

    boolean hasRow(String key) {
        return rows.stream().anyMatch(row -> row.key().equals(key));
    }

    List<LagSample.Row> rows() {
        return rows;
    }

    /** The lag of a group also falls while one queue is stuck, or by a reset, but it then never reaches 0. */
    private GroupRates possible(GroupRates rates) {
        boolean isStuck =
                status == GroupStatus.STALLED || status == GroupStatus.STOPPED || (consumers() == 0 && lag() > 0);
        return isStuck ? new GroupRates(rates.inPerSecond(), rates.outPerSecond(), UNKNOWN) : rates;
    }

    LagSample.Group sample(GroupRates rates, LagLimit limit) {
        return new LagSample.Group(
                group,
                hasNoLastStatus() ? null : status,
                lastKnown.lag(),
                lastKnown.lagMillis(),
                unknownMillis(),
                consumers(),
                deadLetters(),
                deadLettersPerMinute,
                expired,
                new LagSample.Reading(
                        uncommitted,
                        retriedPercent,
                        possible(rates),
                        limit,
                        causes == null ? Set.of() : causes.topicsByToken().keySet()));
    }

    /** Returns the summary with a status that its reader knows. */
    public GroupLagSummary summary(
            LagSeries series, GroupRates rates, UnaryOperator<GroupStatus> shown, long nowMillis) {
        return new GroupLagSummary(
                group,
                (int) rows.stream()
                        .limit(storedRows)
                        .map(row -> RowKey.topic(row.key()))
                        .distinct()
                        .count(),
                positions,
                (int) rows.stream()
                        .limit(storedRows)
                        .map(row -> RowKey.broker(row.key()))
                        .distinct()
                        .count(),
                movedMillis(),
                1_000 * committedSeconds,
                shown.apply(status),
                orNull(current.lag()),
                orNull(current.lagMillis()),
                unknownPositions,
                series,
                orNull(unknownMillis()),
                hasNoLastStatus() ? true : null,
                orNull(consumers()),
                orNull(deadLetters()),
                orNull(deadLettersPerMinute),
                orNull(expired),
                causes == null ? null : causes.topicsByToken(),
                stranded == 0 ? null : stranded,
                uncommitted == 0 ? null : uncommitted,
                rates.isKnown() ? rates.inPerSecond() : null,
                rates.isKnown() ? rates.outPerSecond() : null,
                orNull(possible(rates).catchUpMillis()),
                retriedPercent == 0 ? null : retriedPercent,
                needsAttention(nowMillis));
    }

    private boolean needsAttention(long nowMillis) {
        boolean isAbandoned = status == GroupStatus.STOPPED && nowMillis - movedMillis() >= ABANDONED_MILLIS;
        return standing().severity() >= GroupStatus.LAGGING.severity() && !isAbandoned;
    }
}
