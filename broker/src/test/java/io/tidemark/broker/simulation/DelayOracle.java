package io.tidemark.broker.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Checks where a broker starts to deliver delayed messages against where its stock twin starts, by the rules of {@link Oracle}.
 * A message counts as delivered only on a log that has one of its copies.
 */
final class DelayOracle {
    private final Oracle oracle;
    private final Map<Message, Long> dueMillis = new HashMap<>();
    private final Map<Message, List<Message>> copies = new HashMap<>();

    /** The copies that Tidemark may not know of yet, with the time of their delivery. */
    private final Map<Message, Long> unsettled = new HashMap<>();

    private final Set<Message> settled = new HashSet<>();

    /** The messages that a twin has passed on a log without their copies. */
    private final Set<Message> passed = new HashSet<>();

    /** The values of {@link Delays#putBack} that a broker has started to deliver from. */
    private final Set<Integer> followed = new HashSet<>(Set.of(0));

    DelayOracle(Oracle oracle) {
        this.oracle = oracle;
    }

    void scheduled(Message message, long millis) {
        dueMillis.put(message, millis + SimulatedDelayLevels.DELAY_MILLIS);
    }

    boolean isDue(Message message, long millis) {
        return Objects.requireNonNull(dueMillis.get(message)) <= millis;
    }

    void delivered(Message message, Message copy, long millis) {
        copies.computeIfAbsent(message, key -> new ArrayList<>()).add(copy);
        unsettled.put(copy, millis);
    }

    /**
     * @param canAttach whether the broker could get the claim before its attach timeout
     * @throws Oracle.Violation if the broker does worse than its twin
     */
    void check(Store store, List<Message> queue, Delays start, boolean canAttach) {
        if (!canAttach) {
            settled.clear();
        }
        for (int offset = 0; offset < queue.size(); offset++) {
            List<Message> inLog = copies.getOrDefault(queue.get(offset), List.of()).stream()
                    .filter(store.log::contains)
                    .toList();
            String fault = "";
            if (offset < start.twin() && inLog.isEmpty()) {
                // Luck: only an older copy of the offsets can take the twin back to a message that it has passed.
                passed.add(queue.get(offset));
            } else if (offset < start.own()
                    && offset >= start.twin()
                    && (!followed.contains(start.putBack())
                            || (inLog.isEmpty() && !passed.contains(queue.get(offset))))) {
                fault = "skips";
            } else if (offset >= start.own() && offset < start.twin() && !inLog.isEmpty()) {
                fault = "repeats";
            } else if (offset >= start.own()
                    && oracle.expectsProgress
                    && !oracle.mixesReleases
                    && inLog.stream().anyMatch(settled::contains)) {
                fault = "needlessly repeats";
            }
            if (!fault.isEmpty()) {
                throw new Oracle.Violation("delivery starts at %d and its twin at %d, so it %s offset %d"
                        .formatted(start.own(), start.twin(), fault, offset));
            }
        }
    }

    /** Records that an attached master has been running until now. */
    void settle(long millis) {
        unsettled.forEach((copy, deliveredMillis) -> {
            if (millis - deliveredMillis >= Oracle.SETTLE_MILLIS) {
                settled.add(copy);
            }
        });
        unsettled.keySet().removeIf(settled::contains);
    }

    void followed(int putBack) {
        followed.add(putBack);
    }

    void masterEnded() {
        unsettled.clear();
    }
}
