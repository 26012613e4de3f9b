package io.tidemark.scenarios.chaos;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the messages that a broker has written again, long after their first copy. Owned by one thread. */
final class SettledCopies {
    /** Longer than RocketMQ takes to commit its own progress: a transaction's record and the next check, or a POP pass. */
    static final Duration SETTLING = Duration.ofSeconds(10);

    private final Map<Long, Instant> firstSeen = new HashMap<>();

    /** The number of copies of each message that had settled before the fault. */
    private final Map<Long, Integer> settled = new HashMap<>();

    /** @param copies an id for each copy in the master's log */
    void beforeFault(List<Long> copies, Instant now) {
        settled.clear();
        for (long id : copies) {
            if (!firstSeen.computeIfAbsent(id, key -> now).plus(SETTLING).isAfter(now)) {
                settled.merge(id, 1, Integer::sum);
            }
        }
    }

    /** Returns the number of copies that the settled messages have gained since {@link #beforeFault}. */
    int repeats(List<Long> copies) {
        Map<Long, Integer> left = new HashMap<>(settled);
        return (int) copies.stream()
                .filter(id -> left.containsKey(id) && left.merge(id, -1, Integer::sum) < 0)
                .count();
    }
}
