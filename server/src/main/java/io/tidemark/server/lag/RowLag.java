package io.tidemark.server.lag;

import static io.tidemark.server.lag.PositionStanding.UNKNOWN;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagCause;
import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.QueueReportBody.Backlog;
import io.tidemark.core.protocol.lag.QueueReportBody.LaggingRow;
import io.tidemark.core.protocol.lag.QueueReportBody.Queue;
import io.tidemark.core.protocol.lag.QueueTurns;
import io.tidemark.core.protocol.lag.ResetState;
import io.tidemark.table.OffsetRow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One row of the table together with its broker's report. This is the only place that derives lag and status;
 * docs/using/lag.md explains the rules. Immutable.
 */
public final class RowLag {
    /**
     * For how long a message may wait at an offset. A healthy consumer can take 20 s, to rebalance or to return from a
     * long poll.
     */
    private static final long WAITING_MILLIS_MAX = 30_000;

    /** For how long consumers that have just started may leave an offset where it is. */
    private static final long STARTING_MILLIS_MAX = 20_000;

    /** For how long after it has moved a position is not idle. */
    private static final long IDLE_MILLIS = 60_000;

    /** Allows for the rounding of a moved time, and for the time from a broker's reading to the report's arrival. */
    private static final long REPORT_DELAY_MILLIS = 5_000;

    private static final String DEAD_LETTER_PREFIX = "%DLQ%";
    private static final String RETRY_PREFIX = "%RETRY%";

    private final String key;
    private final OffsetRow offsets;
    private final BrokerReport broker;
    private final RowDetails details;
    private final Workers workers;

    /** The present, or the time of the last report if the broker is silent. */
    private final long nowMillis;

    private final long reportAgeMillis;
    private final boolean truncated;
    private final long unreadableFrom;
    private final List<Queue> queues;
    private final List<Queue> withoutOffset;
    private final List<Backlog> backlogs;

    /** Whether the sum of the backlogs is lower than 30 to 60 s ago. */
    private final boolean isShrinking;

    private final long activeMillis;
    private final @Nullable LaggingRow beforeRestart;
    private final List<Queue> queuesBeforeRestart;

    RowLag(String key, OffsetRow offsets, BrokerReport broker, Workers workers, long nowMillis, long nowNanos) {
        Report report = broker.latest();
        this.key = key;
        this.offsets = offsets;
        this.broker = broker;
        this.workers = workers;
        this.details = RowDetails.of(key, report);
        this.nowMillis = report != null && broker.isSilent() ? nowMillis - broker.silentMillis() : nowMillis;
        this.reportAgeMillis = report == null ? UNKNOWN : report.ageMillis(nowNanos);
        this.truncated = report != null && report.body().truncated();
        this.unreadableFrom = details.unreadableFrom();
        this.queues = report == null ? List.of() : report.body().topics().getOrDefault(RowKey.topic(key), List.of());
        this.withoutOffset = details.isPresent() ? withoutOffset(offsets, queues, unreadableFrom, details) : List.of();
        // Most rows have no lag, and the lookup is a large part of a scan's cost.
        LaggingRow lagging = report == null || (withoutOffset.isEmpty() && !hasLag(offsets, queues))
                ? null
                : report.body().rows().get(RowKey.topicAtGroup(key));
        this.backlogs = lagging == null ? List.of() : lagging.backlogs();
        this.isShrinking = isShrinking(backlogs, queues);
        this.activeMillis = lagging == null ? QueueReportBody.NONE : lagging.activeMillis();
        Report before = lagging == null ? null : broker.beforeRestart();
        this.queuesBeforeRestart =
                before == null ? List.of() : before.body().topics().getOrDefault(RowKey.topic(key), List.of());
        this.beforeRestart = before == null ? null : before.body().rows().get(RowKey.topicAtGroup(key));
    }

    private static List<Queue> withoutOffset(
            OffsetRow offsets, List<Queue> queues, long unreadableFrom, RowDetails details) {
        List<Queue> found = new ArrayList<>(0);
        int i = 0;
        for (Queue queue : queues) {
            while (i < offsets.size() && offsets.queueId(i) < queue.queueId()) {
                i++;
            }
            boolean hasOffset = i < offsets.size() && offsets.queueId(i) == queue.queueId();
            if (!hasOffset
                    && queue.start() < queue.end()
                    && (queue.queueId() < unreadableFrom || details.cause(queue.queueId()) == LagCause.REMOVED_QUEUE)) {
                found.add(queue);
            }
        }
        return found;
    }

    private static boolean hasLag(OffsetRow offsets, List<Queue> queues) {
        for (int i = 0; i < offsets.size(); i++) {
            Queue queue = find(queues, offsets.queueId(i), Queue::queueId);
            if (queue != null && offsets.offset(i) < queue.end()) {
                return true;
            }
        }
        return false;
    }

    public String key() {
        return key;
    }

    public OffsetRow offsets() {
        return offsets;
    }

    public RowDetails details() {
        return details;
    }

    /** Returns the master's address if the row's broker only observes, and otherwise null. */
    public @Nullable String observer() {
        return broker.observer();
    }

    /** Returns for how long the row's broker has not reported, or {@link PositionStanding#UNKNOWN} unless it is silent. */
    public long unknownMillis() {
        return broker.silentMillis();
    }

    /** Whether the broker has a claim but no fresh report, so that the statuses are only the last known ones. */
    public boolean isUnknown() {
        return broker.isSilent();
    }

    /** Whether the i-th position's status is unknown, and this node has no last known one. */
    public boolean hasNoLastStatus(int i) {
        return isUnknown() && find(queues, offsets.queueId(i), Queue::queueId) == null;
    }

    /** Returns the queues that have messages, but no offset in this row. */
    public List<Queue> queuesWithoutOffset() {
        return withoutOffset;
    }

    /** Returns the number of a queue's messages that were deleted unread, or {@link PositionStanding#UNKNOWN}. */
    public long expired(int queueId) {
        return Math.min(details.expired(queueId), isUnreadDeadLetters() ? 0 : Long.MAX_VALUE);
    }

    /** Whether this is the group's own dead-letter topic without a running consumer. Such messages are not lag. */
    boolean isUnreadDeadLetters() {
        return activeMillis == QueueReportBody.NONE
                && key.startsWith(DEAD_LETTER_PREFIX)
                && RowKey.isOfDerivedTopic(key);
    }

    /** Whether this is one of the group's own retry topics. */
    boolean isRetries() {
        return key.startsWith(RETRY_PREFIX) && RowKey.isOfRetries(key);
    }

    /** Returns when the i-th position last moved, in milliseconds since the epoch; 0 if that is unknown. */
    public long movedMillis(int i) {
        return 1_000 * offsets.movedSeconds(i);
    }

    /** Returns the lag and status of the row's i-th position. */
    public PositionStanding position(int i) {
        return current(lastKnown(i));
    }

    /**
     * Returns what has become of the i-th position's reset, or null if none is known. A broker releases the hold of a reset that
     * is followed or lost, so until then its report may be about an earlier reset.
     */
    public @Nullable ResetState reset(int i) {
        if (offsets.held(i)) {
            return ResetState.WAITING;
        }
        return isUnknown() ? null : details.reset(offsets.queueId(i));
    }

    /** Returns the lag and status of one of the {@link #queuesWithoutOffset}. */
    public PositionStanding position(Queue queue) {
        return current(lastKnown(queue));
    }

    private PositionStanding current(PositionStanding lastKnown) {
        return isUnknown() ? PositionStanding.unknown(lastKnown.status()) : lastKnown;
    }

    /**
     * Derives a queue without an offset from the last report. It stalls only if the broker gives a cause, because running
     * consumers may have started at its end, or may read only some queues by design.
     */
    PositionStanding lastKnown(Queue queue) {
        if (queue.queueId() >= unreadableFrom) {
            return removed(queue, GroupStatus.IDLE, queue.end() - queue.start());
        }
        Backlog backlog = find(backlogs, queue.queueId(), Backlog::queueId);
        if (backlog == null && isBeforeReport(1_000 * offsets.movedSeconds()) && isRunningWithoutLag()) {
            return explained(queue, GroupStatus.IDLE, 0, 0, false);
        }
        GroupStatus status = GroupStatus.IDLE;
        long lagMillis = UNKNOWN;
        if (backlog != null && backlog.filtered()) {
            lagMillis = 0;
        } else if (backlog != null && !isUnreadDeadLetters()) {
            lagMillis = backlog.ageMillis();
            if ((activeMillis == QueueReportBody.NONE || isRestricted(queue))
                    && backlog.waitingMillis() >= WAITING_MILLIS_MAX) {
                status = GroupStatus.STOPPED;
            } else if (isUnassigned(queue)
                    && activeMillis >= STARTING_MILLIS_MAX
                    && backlog.waitingMillis() >= WAITING_MILLIS_MAX
                    && !waitsForItsTurn(backlog)) {
                status = GroupStatus.STALLED;
            } else {
                status = trend(queue, backlog);
            }
        }
        long first = Math.max(queue.start(), backlog == null ? 0 : backlog.offset());
        return explained(queue, status, Math.max(0, queue.end() - first), lagMillis, false);
    }

    /** Derives the i-th position from the last report, however old that is. */
    PositionStanding lastKnown(int i) {
        Queue queue = find(queues, offsets.queueId(i), Queue::queueId);
        if (queue == null) {
            return PositionStanding.unknown(withoutLag(i));
        }
        Backlog backlog = find(backlogs, offsets.queueId(i), Backlog::queueId);
        // The stored offset stays behind the broker's while the nodes reject writes.
        boolean isOlder = !offsets.held(i) && isBeforeReport(movedMillis(i));
        long offset = isOlder && backlog != null ? Math.max(offsets.offset(i), backlog.offset()) : offsets.offset(i);
        long lag = Math.max(0, queue.end() - Math.max(offset, queue.start()));
        if (lag > 0 && queue.queueId() >= unreadableFrom) {
            return removed(queue, withoutLag(i), lag);
        }
        if (lag > 0 && isOlder && backlog == null && isComplete()) {
            // The broker has no lag in this queue, or does not know the group.
            return isRunningWithoutLag()
                    ? explained(queue, GroupStatus.OK, 0, 0, false)
                    : PositionStanding.unknown(withoutLag(i));
        }
        if (lag == 0 || (backlog != null && backlog.filtered() && !isResetBack(i, backlog))) {
            // A consumer that has passed the reported end shows that the queue has grown since.
            boolean consumedSince = !offsets.held(i) && isSinceReport(movedMillis(i));
            long end = consumedSince ? Math.max(offset, queue.end()) : queue.end();
            return explained(new Queue(queue.queueId(), queue.start(), end), withoutLag(i), lag, 0, false);
        }
        long lagMillis = backlog == null || isResetBack(i, backlog) ? UNKNOWN : backlog.ageMillis();
        GroupStatus status = isUnreadDeadLetters() ? GroupStatus.IDLE : withLag(i, queue, backlog);
        return explained(queue, status, lag, lagMillis, isResetWaiting(i, backlog));
    }

    private boolean isSinceReport(long movedMillis) {
        return nowMillis - movedMillis < reportAgeMillis + REPORT_DELAY_MILLIS;
    }

    private boolean isBeforeReport(long movedMillis) {
        return movedMillis > 0 && !isSinceReport(movedMillis);
    }

    /** Whether the report has every queue in which the broker sees lag. */
    private boolean isComplete() {
        return details.isPresent() && !truncated;
    }

    /** Whether a queue of this row that has no backlog in the report is known to have no lag on the broker. */
    private boolean isRunningWithoutLag() {
        return isComplete() && offsets.size() > 0 && details.group().consumers() != 0;
    }

    /** As in {@code mqadmin}, the messages of a queue that consumers cannot read are not lag. */
    private PositionStanding removed(Queue queue, GroupStatus status, long unread) {
        return new PositionStanding(
                status, queue.start(), queue.end(), 0, 0, reportAgeMillis, LagCause.REMOVED_QUEUE, unread);
    }

    /** Adds the cause to a queue, and corrects the status that its offset alone would give it. */
    private PositionStanding explained(
            Queue queue, GroupStatus status, long lag, long lagMillis, boolean resetWaiting) {
        boolean stuck = status == GroupStatus.STALLED || status == GroupStatus.STOPPED;
        LagCause cause = cause(queue, status, resetWaiting);
        GroupStatus corrected = status;
        if (cause == LagCause.UNSUBSCRIBED || cause == LagCause.BROADCASTING) {
            corrected = GroupStatus.IDLE;
        } else if (cause == LagCause.MIXED_FILTERS) {
            corrected = GroupStatus.STALLED;
        } else if (stuck && isRestricted(queue)) {
            corrected = GroupStatus.STOPPED;
        }
        return new PositionStanding(corrected, queue.start(), queue.end(), lag, lagMillis, reportAgeMillis, cause, 0);
    }

    /** Subscriptions change in a deployment, so they explain only a stuck queue. Different filters drop messages at once. */
    private @Nullable LagCause cause(Queue queue, GroupStatus status, boolean resetWaiting) {
        LagCause reported = details.cause(queue.queueId());
        boolean stalled = status == GroupStatus.STALLED;
        if (isRestricted(queue)
                || reported == LagCause.BROADCASTING
                || (reported == LagCause.UNSUBSCRIBED && (stalled || status == GroupStatus.STOPPED))
                || reported == LagCause.STALE_LOCK
                || (stalled && isUnassigned(queue))) {
            return reported;
        } else if (!details.filters().isEmpty()) {
            return LagCause.MIXED_FILTERS;
        } else if (resetWaiting) {
            return LagCause.RESET_WAITING;
        }
        return reported == LagCause.RESET_LOST && !isHeld(queue) ? reported : null;
    }

    private boolean isHeld(Queue queue) {
        return IntStream.range(0, offsets.size())
                .anyMatch(i -> offsets.queueId(i) == queue.queueId() && offsets.held(i));
    }

    private boolean isRestricted(Queue queue) {
        LagCause cause = details.cause(queue.queueId());
        return cause != null && cause.isRestriction();
    }

    /**
     * Returns how many messages of a queue's lag have been read, or 0. Those that an ordered consumer has only fetched do not
     * count.
     *
     * @param alsoBlocked whether to count those of a blocked push consumer
     */
    public long uncommitted(PositionStanding position, int queueId, boolean alsoBlocked) {
        QueueDetails.Read read = details.read(queueId);
        boolean counts = read != null
                && (read.kind() == QueueDetails.Read.UNCOMMITTED
                        || (alsoBlocked && read.kind() == QueueDetails.Read.BLOCKED && !waitsForItsTurn(queueId)));
        return read != null && counts ? pulledOfLag(position, read) : 0;
    }

    /**
     * Returns the most messages that a skip of a queue's waiting message makes its consumer process again.
     * {@link PositionStanding#UNKNOWN} unless the consumer was given that message, and has not finished it.
     */
    public long skipRepeats(PositionStanding position, int queueId) {
        QueueDetails.Read read = details.read(queueId);
        if (read == null
                || position.status() != GroupStatus.STALLED
                || position.cause() != null
                || pulledOfLag(position, read) == 0) {
            return UNKNOWN;
        } else if (read.kind() == QueueDetails.Read.BLOCKED) {
            return pulledOfLag(position, read) - 1;
        }
        return read.kind() == QueueDetails.Read.BLOCKED_IN_ORDER ? 0 : UNKNOWN;
    }

    /** Whether the broker has seen that a queue's consumer has begun the message that waits. */
    public boolean isBegun(int queueId) {
        QueueTurns.Turn turn = details.turn(queueId);
        return turn != null && turn.begun();
    }

    private boolean waitsForItsTurn(int queueId) {
        Backlog backlog = find(backlogs, queueId, Backlog::queueId);
        return backlog != null && waitsForItsTurn(backlog);
    }

    private boolean waitsForItsTurn(Backlog backlog) {
        return waitsForItsTurn(details, backlog.queueId(), activeMillis);
    }

    /** Whether a queue's consumer is still busy with messages that it may have got before this queue's first one. */
    private boolean waitsForItsTurn(RowDetails reported, int queueId, long runningMillis) {
        QueueTurns.Turn turn = reported.turn(queueId);
        LagCause cause = reported.cause(queueId);
        if (turn == null
                || turn.begun()
                || (cause != null && cause != LagCause.NEVER_READ && cause != LagCause.RESET_WAITING)) {
            return false;
        }
        long queuedMillis = queuedMillis(reported, queueId);
        return queuedMillis != UNKNOWN
                && Math.min(turn.queuedMillis(), runningMillis) - queuedMillis < WAITING_MILLIS_MAX;
    }

    /** The workers leave out a report that is no longer fresh, but it still explains its own queues. */
    private long queuedMillis(RowDetails reported, int queueId) {
        QueueDetails.Client client = reported.client(queueId);
        return client == null ? UNKNOWN : workers.queuedMillis(RowKey.group(key), client.id(), reported.turns());
    }

    private static long pulledOfLag(PositionStanding position, QueueDetails.Read read) {
        return position.isReported()
                ? Math.max(0, position.lag() - Math.max(0, position.queueEnd() - read.pulled()))
                : 0;
    }

    private boolean isUnassigned(Queue queue) {
        LagCause cause = details.cause(queue.queueId());
        return cause != null && cause.isUnassigned();
    }

    /** Whether consumers are running, but have not continued from a reset of the i-th position. */
    private boolean isResetWaiting(int i, @Nullable Backlog backlog) {
        boolean reported = backlog != null
                && backlog.offset() == offsets.offset(i)
                && details.cause(backlog.queueId()) == LagCause.RESET_WAITING;
        return activeMillis != QueueReportBody.NONE && (offsets.held(i) || reported);
    }

    private GroupStatus withoutLag(int i) {
        return nowMillis - movedMillis(i) < IDLE_MILLIS ? GroupStatus.OK : GroupStatus.IDLE;
    }

    /** @param backlog null if the position had no lag when the broker reported, or was left out of the report */
    private GroupStatus withLag(int i, Queue queue, @Nullable Backlog backlog) {
        if (backlog == null) {
            return truncated ? GroupStatus.LAGGING : offsets.held(i) ? GroupStatus.REWOUND : GroupStatus.OK;
        }
        if (isResetBack(i, backlog)) {
            return GroupStatus.REWOUND;
        }
        if (activeMillis != QueueReportBody.NONE && waitsForItsTurn(backlog)) {
            return backlog.rewound() ? GroupStatus.REWOUND : trend(queue, backlog);
        }
        GroupStatus stuck = stuck(i, backlog, activeMillis);
        GroupStatus before = stuck == GroupStatus.STALLED ? null : stuckBeforeRestart(i);
        if (before != null) {
            return before;
        }
        if (stuck != null) {
            return stuck;
        }
        if (backlog.rewound()) {
            return GroupStatus.REWOUND;
        }
        // A reset moves the offset without any consumer.
        boolean isUnread = offsets.held(i) && activeMillis == QueueReportBody.NONE;
        return isUnread && backlog.ageMillis() >= WAITING_MILLIS_MAX ? GroupStatus.STOPPED : trend(queue, backlog);
    }

    /** Returns {@code STALLED} or {@code STOPPED}, or null if no message has waited at the i-th position for long. */
    private @Nullable GroupStatus stuck(int i, @Nullable Backlog backlog, long runningMillis) {
        if (backlog == null || offsets.offset(i) > backlog.offset() || backlog.waitingMillis() < WAITING_MILLIS_MAX) {
            return null;
        }
        return runningMillis >= STARTING_MILLIS_MAX ? GroupStatus.STALLED : GroupStatus.STOPPED;
    }

    /** A broker that has restarted measures from zero, so a position that has not moved keeps its status meanwhile. */
    private @Nullable GroupStatus stuckBeforeRestart(int i) {
        LaggingRow row = beforeRestart;
        Backlog backlog = row == null ? null : find(row.backlogs(), offsets.queueId(i), Backlog::queueId);
        if (row == null || backlog == null || backlog.offset() != offsets.offset(i)) {
            return null;
        }
        return waitsForItsTurn(RowDetails.of(key, broker.beforeRestart()), backlog.queueId(), row.activeMillis())
                ? null
                : stuck(i, backlog, row.activeMillis());
    }

    /** A new master has no earlier lag for 30 s. Meanwhile, a queue that lagged does so unless it has halved its lag. */
    private GroupStatus trend(Queue queue, Backlog backlog) {
        Backlog before =
                beforeRestart == null ? null : find(beforeRestart.backlogs(), queue.queueId(), Backlog::queueId);
        Queue queueBefore = find(queuesBeforeRestart, queue.queueId(), Queue::queueId);
        GroupStatus trend = before != null
                        && queueBefore != null
                        && backlog.earlierLag() == 0
                        && queue.end() - backlog.offset() >= before.earlierLag() / 2
                ? measuredTrend(queueBefore, before)
                : measuredTrend(queue, backlog);
        // The lag of each queue grows between its turns, also while the consumer catches up.
        return trend == GroupStatus.LAGGING && isShrinking && queuedMillis(details, queue.queueId()) != UNKNOWN
                ? GroupStatus.OK
                : trend;
    }

    private static boolean isShrinking(List<Backlog> backlogs, List<Queue> queues) {
        long growth = 0;
        for (Backlog backlog : backlogs) {
            Queue queue = find(queues, backlog.queueId(), Queue::queueId);
            growth +=
                    queue == null ? 0 : queue.end() - Math.max(backlog.offset(), queue.start()) - backlog.earlierLag();
        }
        return growth < 0;
    }

    private static GroupStatus measuredTrend(Queue queue, Backlog backlog) {
        // The lag of a healthy consumer also rises and falls, but that consumer has long passed the earlier end.
        // That end is 30 to 60 s old, so without the age a consumer in that range would alternate between two statuses.
        boolean behind = backlog.consumed() < backlog.earlierLag()
                || (backlog.earlierLag() > 0 && backlog.ageMillis() >= WAITING_MILLIS_MAX);
        boolean growing = queue.end() - Math.max(backlog.offset(), queue.start()) > backlog.earlierLag();
        return behind && growing ? GroupStatus.LAGGING : GroupStatus.OK;
    }

    /** Whether a reset has moved the position backward since the report. */
    private boolean isResetBack(int i, Backlog backlog) {
        return offsets.held(i) && offsets.offset(i) < backlog.offset();
    }

    static <T> @Nullable T find(List<T> sorted, int queueId, ToIntFunction<T> idOf) {
        int low = 0;
        int high = Math.min(queueId, sorted.size() - 1);
        // Queue ids nearly always equal their index, so the search starts there.
        for (int at = high; low <= high; at = (low + high) >>> 1) {
            int id = idOf.applyAsInt(sorted.get(at));
            if (id == queueId) {
                return sorted.get(at);
            } else if (id < queueId) {
                low = at + 1;
            } else {
                high = at - 1;
            }
        }
        return null;
    }
}
