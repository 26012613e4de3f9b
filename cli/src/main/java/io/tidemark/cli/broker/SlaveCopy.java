package io.tidemark.cli.broker;

import io.tidemark.core.text.Words;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows whether a slave copies its master's offsets. A healthy slave is behind most of the time, so each position must only reach the
 * offset that the master had at the first sample. Tables are by {@code topic@group} and queue id. Not thread-safe.
 */
final class SlaveCopy {
    private static final String OWN_GROUPS = "CID_RMQ_SYS_";

    /** The master's first offsets of the positions that the slave has not reached. */
    private final Map<String, Map<Integer, Long>> awaited = new HashMap<>();

    private final Set<String> groups = new TreeSet<>();
    private long repeats;
    private long skips;
    private long missingQueues;

    SlaveCopy(Map<String, Map<Integer, Long>> master) {
        master.forEach((row, offsets) -> {
            // The broker's notes about broadcasting consumers are no group's progress.
            if (!group(row).contains("@")) {
                awaited.put(row, new HashMap<>(offsets));
            }
        });
    }

    /**
     * Adds a sample, and returns whether the slave has reached every position.
     *
     * @param slave read before the master's table
     */
    boolean sample(Map<String, Map<Integer, Long>> master, Map<String, Map<Integer, Long>> slave) {
        groups.clear();
        repeats = 0;
        skips = 0;
        missingQueues = 0;
        awaited.forEach((row, offsets) -> offsets.entrySet()
                .removeIf(first -> isReached(
                        group(row),
                        first.getValue(),
                        master.getOrDefault(row, Map.of()).get(first.getKey()),
                        slave.getOrDefault(row, Map.of()).get(first.getKey()))));
        awaited.values().removeIf(Map::isEmpty);
        return awaited.isEmpty();
    }

    private boolean isReached(String group, long first, @Nullable Long now, @Nullable Long copied) {
        if (now == null) {
            return true;
        }
        // The broker's own groups move on while consumers pause, so no copy by hand could ever reach them.
        if (group.startsWith(OWN_GROUPS)) {
            return copied != null;
        }
        if (copied == null) {
            missingQueues++;
        } else if (copied < Math.min(first, now)) {
            repeats += now - copied;
        } else if (copied > Math.max(first, now)) {
            skips += copied - now;
        } else {
            return true;
        }
        groups.add(group);
        return false;
    }

    /** Returns what the slave lacked at the last sample, and what that would cost, as the end of a sentence. */
    String lack() {
        if (groups.isEmpty()) {
            return "the broker's own offsets, so it would deliver past POP retries or check past transactions again";
        }
        return "the offsets of " + Words.some(List.copyOf(groups)) + ". On that slave, consumers would "
                + String.join(
                        ", and ",
                        Stream.of(
                                        repeats == 0 ? "" : "repeat " + Words.count(repeats, "message"),
                                        skips == 0 ? "" : "skip " + Words.count(skips, "message"),
                                        missingQueues == 0
                                                ? ""
                                                : "start as a new group in " + Words.count(missingQueues, "queue")
                                                        + ", which repeats or skips all its messages")
                                .filter(effect -> !effect.isEmpty())
                                .toList());
    }

    private static String group(String row) {
        return row.substring(row.indexOf('@') + 1);
    }
}
