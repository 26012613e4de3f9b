package io.tidemark.broker.lag;

import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.reset.ResetStatus;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.wire.QueueCause;
import io.tidemark.broker.wire.QueueClient;
import io.tidemark.broker.wire.QueueReport;
import io.tidemark.broker.wire.ResetSign;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One row of the broker's table as the previous pass saw it. Any thread may call {@link #touch}, {@link #popped},
 * {@link #requested} and {@link #reset}; everything else belongs to the thread {@code tidemark-report}.
 */
final class TrackedRow {
    /** For how long a request shows that consumers are running. They commit every 5 s, even if nothing has moved. */
    private static final long SEEN_MILLIS = 20_000;

    /**
     * For how long a healthy push consumer may leave a new queue without an offset. It needs up to 30 s for the route,
     * 20 s to rebalance, 20 s for its first long poll and 5 s to commit.
     */
    private static final long FIRST_OFFSET_MILLIS = 90_000;

    private static final long NEVER = Long.MIN_VALUE;

    final String key;
    final String topic;
    final String group;
    final boolean isRetry;

    /** The topic by which consumers name this row. The retry topic of POP, such as %RETRY%group_topic, follows its topic. */
    final String subscribedTopic;

    /** By queue id, for the topic's readable queues; -1 if the row has no offset there. */
    private long[] offsets = {};

    /** Parallel to {@link #offsets}. A request that misses a new element leaves the client to the next request. */
    private volatile @Nullable Backlog[] backlogs = {};

    /** By queue id; null until a position is before its queue's start. */
    private @Nullable Map<Integer, Expiry> expiries;

    /** By queue id; null until pull consumers have had lag in this row. */
    private @Nullable Map<Integer, CommitInterval> intervals;

    /** The connection of a POP for any queue since the previous pass. */
    private volatile @Nullable Object anyQueue;

    /** In ascending order of queue id. */
    private Map<Integer, ResetStatus> resets = Collections.emptyMap();

    /** The unreadable queues that have messages but no offset of the group; null until there is one. */
    private @Nullable Set<Integer> removed;

    private volatile boolean touched;

    /** Whether an operator has moved offsets since the previous pass, so that a move does not show a consumer. */
    private volatile boolean wasReset;

    /** Whether the connection of the last POP is still open. Null unless that POP came through a proxy. */
    private volatile @Nullable BooleanSupplier proxyIsOpen;

    /** The topic's bounds, if the last observation found neither a consumer nor anything to report. */
    private @Nullable TopicBounds idleIn;

    private long seenAt = NEVER;
    private long activeAt = NEVER;

    TrackedRow(String key) {
        this.key = key;
        this.topic = RowNames.topic(key);
        this.group = RowNames.group(key);
        this.isRetry = topic.startsWith("%RETRY%" + group);
        this.subscribedTopic = RowNames.sourceTopic(key);
    }

    /** Records a consumer's request for this row. */
    void touch() {
        if (!touched) {
            touched = true;
        }
    }

    /** Records the origin of the last POP, as {@link LagTracker#popped} describes. */
    void popped(@Nullable BooleanSupplier proxyIsOpen) {
        this.proxyIsOpen = proxyIsOpen;
    }

    /** Records the connection of a consumer's request for one queue, or for any if the id is negative. */
    void requested(int queueId, Object connection) {
        @Nullable Backlog[] current = backlogs;
        Backlog backlog = (queueId >= 0 && queueId < current.length) ? current[queueId] : null;
        if (backlog != null) {
            backlog.requested(connection);
        } else if (queueId < 0 && anyQueue == null) {
            anyQueue = connection;
        }
    }

    /** Records that an operator has moved offsets. */
    void reset() {
        wasReset = true;
    }

    /** Sets the states of the row's resets for this pass, by queue id. */
    void setResets(Map<Integer, ResetStatus> statuses) {
        resets = statuses.isEmpty() ? statuses : new TreeMap<>(statuses);
    }

    /** Compares the row's positions with the topic's readable queues. Returns whether any queue has lag. */
    boolean observe(Map<Integer, Long> positions, TopicBounds bounds, TrackedGroup ofGroup, long now) {
        observeRemoved(positions, bounds);
        if (bounds.readable() != offsets.length) {
            resize(bounds.readable());
        }
        boolean lagging = false;
        int found = 0;
        for (int queueId = 0; queueId < offsets.length; queueId++) {
            // The end is read first, so that a consumer that keeps up has reached it.
            TopicBounds.Queue queue = bounds.queue(queueId);
            Long offset = positions.get(queueId);
            found += offset == null ? 0 : 1;
            Backlog before = backlogs[queueId];
            if (before != null && offset != null && offset > before.firstWanted() && !wasReset) {
                before.finishedTo(offset, ofGroup, now);
            }
            lagging |= observe(queueId, offset == null ? -1 : offset, queue, now);
        }
        if (found < positions.size()) {
            // Positions in unreadable queues have no lag, but their queues are reported.
            positions.keySet().stream()
                    .filter(id -> id >= offsets.length && id < QueueReport.QUEUE_IDS)
                    .forEach(bounds::queue);
        }
        if (expiries != null) {
            expiries.values().removeIf(expiry -> expiry.isOver(now));
        }
        if (wasReset) {
            wasReset = false;
        }
        if (touched) {
            touched = false;
            seenAt = now;
        }
        if (!lagging) {
            activeAt = NEVER;
            anyQueue = null;
        }
        idleIn = lagging || hasLosses() || !resets.isEmpty() || isInUse(now, true) ? null : bounds;
        return lagging;
    }

    /** Whether a pass can skip this row. */
    boolean isIdle() {
        return idleIn != null && !idleIn.hasMoved() && !touched && !wasReset && proxyIsOpen == null;
    }

    /** Returns a queue's offset as of the last pass, or -1. */
    long offset(int queueId) {
        return offset(offsets, queueId);
    }

    static long offset(long[] offsets, int queueId) {
        return queueId < offsets.length ? offsets[queueId] : -1;
    }

    /** Makes the next pass observe this row. */
    void wake() {
        idleIn = null;
    }

    private boolean observe(int queueId, long offset, TopicBounds.Queue queue, long now) {
        long previous = offsets[queueId];
        offsets[queueId] = offset;
        @Nullable Backlog[] current = backlogs;
        // A queue's first offset starts a new wait.
        Backlog backlog = (previous < 0) == (offset < 0) ? current[queueId] : null;
        if (previous >= 0 && offset > previous && !wasReset) {
            seenAt = now;
            CommitInterval interval = intervals == null ? null : intervals.get(queueId);
            if (interval != null) {
                interval.moved(backlog == null ? 0 : backlog.standingMillis(now), now);
            }
        }
        long before = previous < 0 ? offset : previous;
        if (offset >= 0 && Math.min(before, offset) < queue.start) {
            expiries = expiries == null ? new HashMap<>() : expiries;
            expiries.computeIfAbsent(queueId, id -> new Expiry())
                    .behind(backlog == null ? before : backlog.firstWanted(), queue.start, now);
        }
        if (Math.max(offset, queue.start) >= queue.end) {
            // Most positions have no lag, and a needless store would make the garbage collector scan their row.
            if (current[queueId] != null) {
                current[queueId] = null;
            }
            return false;
        }
        if (backlog == null) {
            backlog = new Backlog(this, queueId, now);
            current[queueId] = backlog;
        }
        backlog.observe(Math.max(0, offset), offset < 0 ? -1 : previous, queue.start, queue.end, now);
        return true;
    }

    /** Tracks the queues that were readable or still are writable. A lookup of any other queue would create it. */
    private void observeRemoved(Map<Integer, Long> positions, TopicBounds bounds) {
        for (int queueId = bounds.readable(); queueId < Math.max(offsets.length, bounds.writable()); queueId++) {
            removed = removed == null ? new HashSet<>() : removed;
            removed.add(queueId);
        }
        if (removed != null) {
            removed.removeIf(id -> id < bounds.readable()
                    || positions.containsKey(id)
                    || bounds.queue(id).start == bounds.queue(id).end);
        }
    }

    private void resize(int readable) {
        int kept = Math.min(readable, offsets.length);
        offsets = Arrays.copyOf(offsets, readable);
        Arrays.fill(offsets, kept, readable, -1);
        backlogs = Arrays.copyOf(backlogs, readable);
    }

    /** Finds the consumers that have the queues with lag, and whether they have begun the messages that wait. */
    void findClients(Queues queues, Pulls pulls, TrackedGroup ofGroup, long now) {
        Object popping = anyQueue;
        anyQueue = null;
        Map<Integer, Long> pulled = activeAt == NEVER ? Collections.emptyMap() : queues.pulled(key);
        for (Backlog backlog : backlogs()) {
            if (activeAt != NEVER && offsets[backlog.queueId] < 0) {
                backlog.pulledWithoutOffset(pulls.find(key, backlog.queueId));
            }
            backlog.findClient(queues, popping, now);
            if (activeAt != NEVER) {
                backlog.checkTurn(pulls, pulled.getOrDefault(backlog.queueId, 0L), ofGroup, now);
            }
        }
    }

    /** Adds the queues in which a message has waited for long at a running consumer. */
    void addTurnsTo(QueueReport report, long now) {
        List<Backlog> waiting = backlogs();
        waiting.removeIf(backlog -> activeAt == NEVER || !backlog.hasTurn(now));
        if (!waiting.isEmpty() && report.rowTurns(key, waiting.size())) {
            waiting.forEach(backlog -> backlog.addTurnTo(report, now));
        }
    }

    /**
     * Whether a consumer has recently sent a request for this row or moved one of its offsets, or may be behind a proxy.
     * A proxy's connection closes after 120 s without requests, so any connected proxy stands in for it.
     */
    boolean isInUse(long now, boolean hasProxy) {
        BooleanSupplier isOpen = proxyIsOpen;
        return (seenAt != NEVER && now - seenAt < SEEN_MILLIS)
                || (isOpen != null && (hasProxy || isOpen.getAsBoolean()));
    }

    /** Records whether the consumers of a lagging row are running. */
    void setActive(boolean active, long now) {
        if (!active) {
            activeAt = NEVER;
        } else if (activeAt == NEVER) {
            activeAt = now;
            backlogs().forEach(Backlog::consumersStarted);
        }
    }

    /** Records how far the pull consumers of a lagging row have read, by queue id. */
    void readTo(Map<Integer, Long> pulled, long now) {
        intervals = intervals == null ? new HashMap<>() : intervals;
        for (Backlog backlog : backlogs()) {
            CommitInterval interval = intervals.computeIfAbsent(backlog.queueId, first -> new CommitInterval(now));
            backlog.readTo(pulled.getOrDefault(backlog.queueId, 0L), interval, now);
        }
    }

    /** Adds what running consumers have pulled but not committed: all that pull consumers have, and what blocks the others. */
    void addReadsTo(QueueReport report, Queues queues, Subscriptions subscriptions, long now) {
        if (activeAt == NEVER) {
            return;
        }
        boolean pulls = subscriptions.areAll(Subscriber.Style.PULL);
        List<Backlog> read = backlogs();
        read.removeIf(backlog -> pulls ? !backlog.hasUncommitted() : !backlog.hasWaitedLong(now));
        if (!pulls && !read.isEmpty()) {
            Map<Integer, Long> pulled = queues.pulled(key);
            boolean pushes = subscriptions.areAll(Subscriber.Style.PUSH);
            read.removeIf(backlog -> !backlog.isBlocked(pulled.getOrDefault(backlog.queueId, 0L), pushes, now));
        }
        if (!read.isEmpty() && report.rowReads(key, read.size())) {
            read.forEach(backlog -> backlog.addReadTo(report, pulls));
        }
    }

    List<Backlog> backlogs() {
        List<Backlog> present = new ArrayList<>(backlogs.length);
        for (Backlog backlog : backlogs) {
            if (backlog != null) {
                present.add(backlog);
            }
        }
        return present;
    }

    /** Returns 0 if the row may be stalled, 1 if it may be stopped, and otherwise 2. */
    int priority() {
        for (Backlog backlog : backlogs) {
            if (backlog != null && backlog.isStanding()) {
                return activeAt == NEVER ? 1 : 0;
            }
        }
        return 2;
    }

    void addTo(QueueReport report, long now, long wallMillis) {
        List<Backlog> present = backlogs();
        if (report.row(key, activeAt == NEVER ? QueueReport.NONE : now - activeAt, present.size())) {
            present.forEach(backlog -> backlog.addTo(report, now, wallMillis));
        }
    }

    /** Whether messages have recently expired unread, or are in a removed queue without an offset. */
    boolean hasLosses() {
        return (expiries != null && !expiries.isEmpty()) || (removed != null && !removed.isEmpty());
    }

    /** @param ofTopic the cause of all queues with lag, or null */
    void addCausesTo(QueueReport report, Subscriptions subscriptions, @Nullable QueueCause ofTopic, long now) {
        SortedMap<Integer, QueueCause> causes = new TreeMap<>();
        resets.forEach((queueId, reset) -> {
            if (queueId < offsets.length && reset.sign.cause != null) {
                causes.put(queueId, reset.sign.cause);
            }
        });
        boolean offsetsAreDue =
                subscriptions.topics().contains(topic) && activeAt != NEVER && now - activeAt >= FIRST_OFFSET_MILLIS;
        for (int queueId = 0; queueId < offsets.length; queueId++) {
            Backlog backlog = backlogs[queueId];
            if (backlog == null) {
                continue;
            }
            if (ofTopic != null) {
                causes.put(queueId, ofTopic);
            } else if (backlog.hasStaleLock()) {
                causes.put(queueId, QueueCause.STALE_LOCK);
            } else if (offsetsAreDue && offsets[queueId] < 0 && isOffsetOverdue(backlog, subscriptions, now)) {
                causes.put(queueId, QueueCause.NEVER_READ);
            }
        }
        if (removed != null) {
            removed.forEach(queueId -> causes.put(queueId, QueueCause.REMOVED_QUEUE));
        }
        if (!causes.isEmpty()) {
            report.causes(key, causes);
        }
    }

    private static boolean isOffsetOverdue(Backlog backlog, Subscriptions subscriptions, long now) {
        return backlog.waitingMillis(now) >= FIRST_OFFSET_MILLIS
                && (subscriptions.allCommitEveryQueue || backlog.firstMessageMillis(now) >= FIRST_OFFSET_MILLIS);
    }

    void addResetsTo(QueueReport report, Subscriptions subscriptions) {
        if (!resets.isEmpty() && report.rowResets(key, resets.size())) {
            resets.forEach((queueId, reset) -> {
                boolean isUnread = reset.sign == ResetSign.NO_CONSUMER && subscriptions.excludes(topic);
                report.reset(queueId, isUnread ? ResetSign.NOT_SUBSCRIBED : reset.sign, reset.target, reset.offset);
            });
        }
    }

    void addDetailsTo(QueueReport report) {
        int positions = 0;
        int clients = 0;
        for (int queueId = 0; queueId < offsets.length; queueId++) {
            positions += hasDetail(queueId) ? 1 : 0;
            clients += client(queueId) == null ? 0 : 1;
        }
        if (positions > 0 && report.rowDetails(key, positions, clients)) {
            for (int queueId = 0; queueId < offsets.length; queueId++) {
                if (hasDetail(queueId)) {
                    report.detail(queueId, expired(queueId), client(queueId));
                }
            }
        }
    }

    private boolean hasDetail(int queueId) {
        return client(queueId) != null || expired(queueId) > 0;
    }

    private @Nullable QueueClient client(int queueId) {
        ResetStatus reset = resets.get(queueId);
        Client named = reset == null || reset.sign.cause == QueueCause.RESET_FOLLOWED ? null : reset.client;
        if (named != null) {
            return new QueueClient(Objects.toString(named.id, ""), named.link.address());
        }
        Backlog backlog = backlogs[queueId];
        return backlog == null ? null : backlog.client();
    }

    private long expired(int queueId) {
        Expiry expiry = expiries == null ? null : expiries.get(queueId);
        return expiry == null ? 0 : expiry.messages();
    }
}
