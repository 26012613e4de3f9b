package io.tidemark.scenarios.replicated;

import io.tidemark.scenarios.traffic.Producer;
import io.tidemark.scenarios.traffic.Traffic;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;

/** Comparisons of offsets by queue id. */
public final class QueueOffsets {
    private QueueOffsets() {}

    /** Returns whether every queue of the topic is in both maps, and is ahead by at least {@code messages}. */
    public static boolean lead(Map<Integer, Long> ahead, Map<Integer, Long> behind, long messages) {
        return IntStream.range(0, Traffic.QUEUES).allMatch(queueId -> {
            Long high = ahead.get(queueId);
            Long low = behind.get(queueId);
            return high != null && low != null && high - low >= messages;
        });
    }

    /** Returns the number of messages that the producer sends to each queue in this time. */
    public static long sentIn(Duration time) {
        return time.toMillis() * Producer.MESSAGES_PER_SECOND / Traffic.QUEUES / 1_000;
    }
}
