package io.tidemark.broker.lag;

import io.tidemark.broker.wire.QueueClient;
import io.tidemark.broker.wire.QueueReport;
import io.tidemark.broker.wire.ReadAhead;
import org.jspecify.annotations.Nullable;

/**
 * A position for as long as it has lag. Times ending in "At" are milliseconds on a monotonic clock. Any thread may call
 * {@link #requested}; everything else belongs to the thread {@code tidemark-report}.
 */
final class Backlog {
    private static final long CHECKPOINT_MILLIS = 30_000;
    private static final long REWOUND_MILLIS = 300_000;

    /** A consumer commits each of its queues every 5 s. */
    private static final long CLIENT_MILLIS = 20_000;

    /** Below the nodes' limit for a stall, so that each stalled queue has its reason. */
    private static final long BLOCKED_MILLIS = 20_000;

    private final TrackedRow row;
    final int queueId;
    private long offset = -1;
    private long end;

    /** The first offset that has neither been consumed nor expired. */
    private long first;

    /** When the offset last moved, or was last known to have no message waiting for the group. */
    private long waitingAt;

    /** When the offset last moved, or the first message arrived at it. */
    private long standingAt;

    /** The offset after the last message that the consumer has pulled, as last recorded. */
    private long pulled;

    /** Whether a pull consumer has read messages, and is not yet due to commit them. */
    private boolean commitsLater;

    /** Whether the offset is the same as in the previous pass. */
    private boolean standing;

    /** The first offset that is not known to be expired or filtered out. */
    private long candidate;

    /** Whether the message at {@link #candidate} has been compared with the filter, and is one for the group. */
    private boolean matched;

    /** The last known filter, which still applies after the consumers have stopped. */
    private Filter filter = Filter.ALL;

    /** The connection of the last commit or POP since the previous pass. */
    private volatile @Nullable Object connection;

    /** The consumer that had the queue last, which may have stopped since. */
    private @Nullable QueueClient client;

    /** When {@link #client} last showed that it has the queue. */
    private long clientAt;

    /** From when on {@link #client} has had the queue for long enough to be blocked. */
    private long settledAt = Long.MIN_VALUE;

    private boolean locked;

    /** Whether connected consumers wait for the lock of one that has no connection. */
    private boolean hasStaleLock;

    /** The offset whose store time is {@link #storeMillis}. */
    private long dated = -1;

    private long storeMillis;
    private long lookedUpAt;

    /** When that message was stored, on the monotonic clock. */
    private long storedAt = QueuePulls.UNKNOWN;

    /** When a message was stored that this pass has found finished before it knew the consumer, as at its first commit. */
    private long unattributedStoredAt = QueuePulls.UNKNOWN;

    private final Turn turn = new Turn();

    /** Null unless the group runs, but has no offset in the queue. */
    private @Nullable FirstMessage firstMessage;

    private long rewoundFrom;
    private long rewoundAt;

    // The lag is noted every 30 s. The report has the note before the last, which is thus 30 to 60 s old.
    private long checkpointAt;
    private long checkpointOffset;
    private long checkpointLag;
    private long earlierOffset;
    private long earlierLag;
    private long checkpointUncommitted;
    private long earlierUncommitted;

    Backlog(TrackedRow row, int queueId, long now) {
        this.row = row;
        this.queueId = queueId;
        this.lookedUpAt = now;
    }

    /** Records the position's offset, its offset in the previous pass, and the bounds of its queue. */
    void observe(long current, long previous, long start, long queueEnd, long now) {
        first = Math.max(current, start);
        if (current < previous) {
            rewoundFrom = previous;
            rewoundAt = now;
        }
        boolean restart = offset < 0 || current < offset;
        if (restart || now - checkpointAt >= CHECKPOINT_MILLIS) {
            earlierOffset = restart ? current : checkpointOffset;
            earlierLag = restart ? 0 : checkpointLag;
            earlierUncommitted = restart ? 0 : checkpointUncommitted;
            checkpointUncommitted = 0;
            checkpointAt = now;
            checkpointOffset = current;
            checkpointLag = queueEnd - first;
        }
        standing = current == offset && queueEnd >= end;
        commitsLater = false;
        if (!standing) {
            standingAt = now;
            waitingAt = now;
            turn.restart();
        }
        if (!standing || candidate < first) {
            candidate = first;
            matched = false;
        }
        offset = current;
        end = queueEnd;
        if (isFiltered()) {
            waitingAt = now;
        }
    }

    /**
     * Records how far a pull consumer has read. While it keeps reading and its commit is not overdue, no message waits for it.
     * Call after {@link #observe}.
     */
    void readTo(long pulledTo, CommitInterval interval, long now) {
        long before = pulled;
        pulled = Math.min(pulledTo, end);
        commitsLater = pulled > first && !interval.isOverdue(standingMillis(now));
        if (commitsLater && (pulled == end || pulled > before)) {
            waitingAt = now;
        }
        if (commitsLater && checkpointAt == now) {
            checkpointUncommitted = pulled - first;
        }
    }

    /** Records that the queue's consumer has moved the offset forward. Call before {@link #observe}. */
    void finishedTo(long next, TrackedGroup group, long now) {
        if (client != null) {
            turn.finished(group.progress(client.id), next, storedAt, locked, now);
        } else {
            unattributedStoredAt = storedAt;
        }
    }

    /** Records how far a running consumer has pulled. Call after {@link #findClient}. */
    void checkTurn(Pulls pulls, long pulledTo, TrackedGroup group, long now) {
        long finishedStoredAt = unattributedStoredAt;
        unattributedStoredAt = QueuePulls.UNKNOWN;
        // Most lag lasts for only one pass.
        if (client == null && !standing) {
            return;
        }
        turn.served(pulls.of(row.key, queueId, now), first, Math.min(pulledTo, end), now);
        if (client != null && finishedStoredAt != QueuePulls.UNKNOWN) {
            turn.finished(group.progress(client.id), first, finishedStoredAt, locked, now);
        }
        // Consumers behind a proxy have no ids, so one could seem to overtake another.
        ConsumerProgress consumer = client == null || client.id.isEmpty() ? null : group.findProgress(client.id);
        if (consumer != null && standing) {
            turn.check(consumer, candidate, standingAt, locked, now);
        }
    }

    /** Whether a message has waited for long, in a queue that a consumer has. */
    boolean hasTurn(long now) {
        return hasWaitedLong(now) && hasClient(now);
    }

    void addTurnTo(QueueReport report, long now) {
        long queuedBy = turn.queuedBy(candidate, standingAt, locked);
        report.turn(queueId, turn.isBegun(now), Math.max(0, now - Math.max(queuedBy, waitingAt)));
    }

    /** Records who has pulled a queue in which the running group has no offset, because no commit shows that. */
    void pulledWithoutOffset(@Nullable QueuePulls pulls) {
        long start = pulls == null ? -1 : pulls.firstOffset();
        if (firstMessage == null || (start >= 0 && start != firstMessage.start)) {
            firstMessage = new FirstMessage(start >= 0 ? start : end);
        }
        if (pulls != null && connection == null) {
            connection = pulls.connection();
        }
    }

    /** Returns for how long a consumer without an offset has had a message; 0 if it has had none. */
    long firstMessageMillis(long now) {
        return firstMessage == null ? 0 : firstMessage.waitingMillis(now);
    }

    long standingMillis(long now) {
        return now - standingAt;
    }

    boolean hasUncommitted() {
        return pulled > first;
    }

    /**
     * Whether a consumer has the queue, was given the message at the offset, and has not finished it for a while.
     *
     * @param pushes whether the consumer is known to be a push consumer. Its offset is that of its oldest unfinished message
     */
    boolean isBlocked(long pulledTo, boolean pushes, long now) {
        pulled = Math.min(pulledTo, end);
        return (pushes || locked) && hasClient(now) && now >= settledAt && candidate == offset && pulled > offset;
    }

    private boolean hasClient(long now) {
        return !hasStaleLock && client != null && now - clientAt < CLIENT_MILLIS;
    }

    boolean hasWaitedLong(long now) {
        return waitingMillis(now) >= BLOCKED_MILLIS;
    }

    /** Adds the read that {@link #readTo} or {@link #isBlocked} has recorded. */
    void addReadTo(QueueReport report, boolean pulls) {
        report.read(
                queueId,
                pulled,
                pulls ? ReadAhead.UNCOMMITTED : locked ? ReadAhead.BLOCKED_IN_ORDER : ReadAhead.BLOCKED);
    }

    /** Compares the unconsumed messages with the filter again, because new consumers may have another filter. */
    void consumersStarted() {
        candidate = first;
        matched = false;
        firstMessage = null;
    }

    void requested(Object from) {
        connection = from;
    }

    /**
     * Finds the consumer that has the queue. A lock outranks requests, because it keeps other consumers from the queue.
     *
     * @param anyQueue the connection of a POP for any of the row's queues since the previous pass
     */
    void findClient(Queues queues, @Nullable Object anyQueue, long now) {
        Object own = connection;
        connection = null;
        Object last = own == null ? anyQueue : own;
        QueueClient holder =
                isStanding() || Turn.hasWaited(storedAt, now) ? queues.lockHolder(row.topic, row.group, queueId) : null;
        locked = holder != null;
        hasStaleLock = holder != null && holder.address.isEmpty() && queues.consumers(row.group) > 0;
        QueueClient before = client;
        clientAt = locked || last != null ? now : clientAt;
        if (holder != null) {
            // A lock outlives its holder's connection, and with that the address.
            client = (holder.address.isEmpty() && client != null && client.id.equals(holder.id)) ? client : holder;
        } else if (last != null) {
            client = queues.client(row.group, last);
        }
        if (before != null && client != null && !before.id.equals(client.id)) {
            settledAt = now + BLOCKED_MILLIS;
            turn.restart();
        }
    }

    boolean hasStaleLock() {
        return hasStaleLock;
    }

    @Nullable
    QueueClient client() {
        return client;
    }

    /** Returns the first offset that is not known to be consumed, expired or filtered out. */
    long firstWanted() {
        return candidate;
    }

    /** Returns for how long a message for the group has waited at the offset. */
    long waitingMillis(long now) {
        return matched ? now - waitingAt : 0;
    }

    boolean isStanding() {
        return standing && !isFiltered();
    }

    private boolean isFiltered() {
        return candidate >= end;
    }

    boolean needsLookup() {
        return !isFiltered() && (dated != candidate || (standing && !matched) || needsFirstMessage());
    }

    private boolean needsFirstMessage() {
        return matched && firstMessage != null && firstMessage.needsLookup(end);
    }

    long lookedUpAt() {
        return lookedUpAt;
    }

    /**
     * Finds the oldest message that waits for the group, and its store time. Some consumers commit only the messages
     * that their filter matches, so their offsets stand before the others for good.
     */
    void lookUp(Queues queues, long now, long wallMillis) {
        lookedUpAt = now;
        String topic = row.topic;
        if (standing && !matched) {
            Filter known = queues.filter(topic, row.group);
            filter = known == null ? filter : known;
            long limit = candidate + Math.min(end - candidate, filter.messagesMax());
            long match = filter.firstMatch(queueId, candidate, limit);
            matched = match < limit;
            if (match > candidate) {
                candidate = match;
                waitingAt = now;
            }
        }
        if (!isFiltered() && dated != candidate) {
            storeMillis = queues.storeMillis(topic, queueId, candidate);
            storedAt = storeMillis > 0 ? now - Math.max(0, wallMillis - storeMillis) : QueuePulls.UNKNOWN;
            dated = candidate;
        }
        if (firstMessage != null && needsFirstMessage()) {
            firstMessage.lookUp(filter, queueId, candidate, end, now);
        }
    }

    void addTo(QueueReport report, long now, long wallMillis) {
        report.backlog(queueId, offset, offset < rewoundFrom && now - rewoundAt < REWOUND_MILLIS, isFiltered());
        report.progress(
                dated == candidate && storeMillis > 0 ? Math.max(0, wallMillis - storeMillis) : QueueReport.NONE,
                waitingMillis(now),
                commitsLater ? earlierLagOfReader() : earlierLag,
                offset - earlierOffset);
    }

    /** The nodes compare the lag with this figure. Between two commits, only growth of the unread part means falling behind. */
    private long earlierLagOfReader() {
        return pulled >= earlierOffset + earlierLag ? 0 : earlierLag - earlierUncommitted + pulled - first;
    }
}
