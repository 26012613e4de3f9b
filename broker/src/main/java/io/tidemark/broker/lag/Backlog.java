package io.tidemark.broker.lag;

import io.tidemark.broker.wire.QueueClient;
import io.tidemark.broker.wire.QueueReport;
import org.jspecify.annotations.Nullable;

/**
 * A position for as long as it has lag. Times ending in "At" are milliseconds on a monotonic clock. Any thread may call
 * {@link #requested}; everything else belongs to the thread {@code tidemark-report}.
 */
final class Backlog {
    private static final long CHECKPOINT_MILLIS = 30_000;
    private static final long REWOUND_MILLIS = 300_000;

    private final TrackedRow row;
    private final int queueId;
    private long offset = -1;
    private long end;

    /** The first offset that has neither been consumed nor expired. */
    private long first;

    /** When the offset last moved, or was last known to have no message waiting for the group. */
    private long waitingAt;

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

    /** The offset whose store time is {@link #storeMillis}. */
    private long dated = -1;

    private long storeMillis;
    private long lookedUpAt;

    private long rewoundFrom;
    private long rewoundAt;

    // The lag is noted every 30 s. The report has the note before the last, which is thus 30 to 60 s old.
    private long checkpointAt;
    private long checkpointOffset;
    private long checkpointLag;
    private long earlierOffset;
    private long earlierLag;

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
            checkpointAt = now;
            checkpointOffset = current;
            checkpointLag = queueEnd - first;
        }
        standing = current == offset && queueEnd >= end;
        if (!standing) {
            waitingAt = now;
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

    /** Compares the unconsumed messages with the filter again, because new consumers may have another filter. */
    void consumersStarted() {
        candidate = first;
        matched = false;
    }

    void requested(Object from) {
        connection = from;
    }

    /**
     * Finds the consumer that has the queue. A lock outranks requests, because it keeps other consumers from the queue.
     *
     * @param anyQueue the connection of a POP for any of the row's queues since the previous pass
     */
    void findClient(Queues queues, @Nullable Object anyQueue) {
        Object own = connection;
        connection = null;
        Object last = own == null ? anyQueue : own;
        QueueClient holder = isStanding() ? queues.lockHolder(row.topic(), row.group(), queueId) : null;
        if (holder != null) {
            // A lock outlives its holder's connection, and with that the address.
            client = (holder.address.isEmpty() && client != null && client.id.equals(holder.id)) ? client : holder;
        } else if (last != null) {
            client = queues.client(row.group(), last);
        }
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
        return !isFiltered() && (dated != candidate || (standing && !matched));
    }

    long lookedUpAt() {
        return lookedUpAt;
    }

    /**
     * Finds the oldest message that waits for the group, and its store time. Some consumers commit only the messages
     * that their filter matches, so their offsets stand before the others for good.
     */
    void lookUp(Queues queues, long now) {
        lookedUpAt = now;
        String topic = row.topic();
        if (standing && !matched) {
            Filter known = queues.filter(topic, row.group());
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
            dated = candidate;
        }
    }

    void addTo(QueueReport report, long now, long wallMillis) {
        report.backlog(queueId, offset, offset < rewoundFrom && now - rewoundAt < REWOUND_MILLIS, isFiltered());
        report.progress(
                dated == candidate && storeMillis > 0 ? Math.max(0, wallMillis - storeMillis) : QueueReport.NONE,
                waitingMillis(now),
                earlierLag,
                offset - earlierOffset);
    }
}
