package io.tidemark.broker.lag;

import io.tidemark.broker.wire.QueueReport;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A group's consumers and dead letters. Used only by the thread {@code tidemark-report}. */
final class TrackedGroup {
    private static final long MINUTE_MILLIS = 60_000;
    private static final long RATE_MILLIS = 5 * MINUTE_MILLIS;

    private final String name;
    private final String deadLetterTopic;
    private final long trackedAt;

    /** By the time of each pass of the last 5 minutes that found new dead letters, their number before it. */
    private final NavigableMap<Long, Long> recent = new TreeMap<>();

    /** -1 before the first pass. */
    private long deadLetters = -1;

    /** By client id, of the consumers that have recently finished a message of a backlog. */
    private final Map<String, ConsumerProgress> progress = new HashMap<>(0);

    private int rows;
    private boolean inUse;

    TrackedGroup(String name, long now) {
        this.name = name;
        this.deadLetterTopic = "%DLQ%" + name;
        this.trackedAt = now;
    }

    void startPass() {
        rows = 0;
        inUse = false;
    }

    /** Records one of the group's rows, and whether it {@linkplain TrackedRow#isInUse is in use}. */
    void addRow(boolean rowInUse) {
        rows++;
        inUse |= rowInUse;
    }

    /** Returns the number of rows in the current pass. */
    int rows() {
        return rows;
    }

    boolean isInUse() {
        return inUse;
    }

    ConsumerProgress progress(String clientId) {
        return progress.computeIfAbsent(clientId, first -> new ConsumerProgress());
    }

    @Nullable
    ConsumerProgress findProgress(String clientId) {
        return progress.get(clientId);
    }

    /** Adds the consumers that work off a backlog. */
    void addProgressTo(QueueReport report, long now) {
        if (progress.isEmpty()) {
            return;
        }
        progress.values().removeIf(consumer -> consumer.isOutdated(now));
        long behind = progress.values().stream()
                .filter(consumer -> consumer.isBehind(now))
                .count();
        if (behind > 0 && report.workers(name, (int) behind)) {
            progress.forEach((clientId, consumer) -> {
                if (consumer.isBehind(now)) {
                    report.worker(clientId, now - consumer.behindQueuedAfter);
                }
            });
        }
    }

    void addTo(QueueReport report, Queues queues, long now, long wallMillis) {
        if (deadLetters < 0) {
            deadLetters = countEarlierDeadLetters(queues, wallMillis);
        }
        countDeadLetters(queues, now);
        int connected = queues.consumers(name);
        // Requests without a connected consumer may come from any number of them behind a proxy.
        long consumers = (connected == 0 && inUse) ? QueueReport.NONE : connected;
        if (consumers != 0 || deadLetters > 0) {
            report.group(name, consumers, deadLetters, perMinute(now));
        }
    }

    /** Leaves out the queues whose oldest message is recent, because a new group can fail before its first pass. */
    private long countEarlierDeadLetters(Queues queues, long wallMillis) {
        long earlier = 0;
        for (int queueId = queues.readable(deadLetterTopic) - 1; queueId >= 0; queueId--) {
            long start = queues.start(deadLetterTopic, queueId);
            long end = queues.end(deadLetterTopic, queueId);
            boolean isRecent =
                    start < end && wallMillis - queues.storeMillis(deadLetterTopic, queueId, start) < RATE_MILLIS;
            earlier += isRecent ? start : end;
        }
        return earlier;
    }

    private void countDeadLetters(Queues queues, long now) {
        long total = 0;
        for (int queueId = queues.readable(deadLetterTopic) - 1; queueId >= 0; queueId--) {
            total += queues.end(deadLetterTopic, queueId);
        }
        if (total < deadLetters) {
            recent.clear();
        } else if (total > deadLetters) {
            recent.putIfAbsent(now, deadLetters);
        }
        deadLetters = total;
        recent.headMap(now - RATE_MILLIS, true).clear();
    }

    /** Rounds up, so that a single dead letter shows. */
    private long perMinute(long now) {
        long millis = Math.max(MINUTE_MILLIS, Math.min(RATE_MILLIS, now - trackedAt));
        long added = recent.isEmpty() ? 0 : deadLetters - recent.firstEntry().getValue();
        return (added * MINUTE_MILLIS + millis - 1) / millis;
    }
}
