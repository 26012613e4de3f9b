package io.tidemark.broker.lag;

import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The {@link QueuePulls} of the queues that have lag or were pulled recently. A new group has no row in the table yet. Thread-safe. */
final class Pulls {
    private static final long KEPT_MILLIS = 60_000;

    private final Map<String, Map<Integer, QueuePulls>> rows = new ConcurrentHashMap<>();

    QueuePulls of(String row, int queueId, long now) {
        QueuePulls known = find(row, queueId);
        return known != null
                ? known
                : rows.computeIfAbsent(row, first -> new ConcurrentHashMap<>())
                        .computeIfAbsent(queueId, first -> new QueuePulls(now));
    }

    @Nullable
    QueuePulls find(String row, int queueId) {
        return rows.getOrDefault(row, Collections.emptyMap()).get(queueId);
    }

    /** Frees the memory of unused queues. A pull that is recorded meanwhile may be lost, which only makes the times less exact. */
    void expire(long now) {
        rows.values().removeIf(queues -> {
            queues.values().removeIf(queue -> now - queue.usedAt() > KEPT_MILLIS);
            return queues.isEmpty();
        });
    }

    void clear() {
        rows.clear();
    }
}
