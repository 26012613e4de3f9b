package io.tidemark.broker.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A broker's offset table together with that of its stock twin. Both are saved, copied and lost at the same moments. */
final class Tables {
    final Map<String, Map<Integer, Long>> own = new ConcurrentHashMap<>();
    final Map<String, Map<Integer, Long>> twin = new HashMap<>();
    /** By position, the ids of the resets and deletes that these tables have received. */
    final Map<Position, Set<Integer>> resets = new HashMap<>();
    /** By row, the log's last message when the row last changed. */
    final Map<String, Message> dependencies = new HashMap<>();
    /** By position, the oracle's logical time at which the twin's offset was committed. */
    final Map<Position, Integer> committedAt = new HashMap<>();

    Tables copy() {
        Tables copy = new Tables();
        copy.putAll(this);
        return copy;
    }

    /** Replaces the rows that the other tables have and keeps the rest, as a slave does. */
    void putAll(Tables other) {
        other.own.forEach((row, offsets) -> own.put(row, new ConcurrentHashMap<>(offsets)));
        // Luck: the twin's master may lack a row only because its timer had not fired before a crash.
        other.own.forEach((row, offsets) -> twin.put(row, new HashMap<>(offsets)));
        other.twin.forEach((row, offsets) -> twin.put(row, new HashMap<>(offsets)));
        resets.keySet()
                .removeIf(position -> other.twin.containsKey(position.row()) || other.own.containsKey(position.row()));
        other.resets.forEach((position, ids) -> {
            if (other.twin.containsKey(position.row()) || !twin.containsKey(position.row())) {
                resets.put(position, new HashSet<>(ids));
            }
        });
        dependencies.putAll(other.dependencies);
        committedAt.keySet().removeIf(position -> other.own.containsKey(position.row()));
        committedAt.putAll(other.committedAt);
    }

    static @Nullable Long get(Map<String, Map<Integer, Long>> table, Position position) {
        return table.getOrDefault(position.row(), Map.of()).get(position.queueId());
    }

    static void put(Map<String, Map<Integer, Long>> table, Position position, long offset) {
        table.computeIfAbsent(position.row(), row -> new ConcurrentHashMap<>()).put(position.queueId(), offset);
    }

    void putBoth(Position position, long offset, List<Message> log, int now) {
        committedAt.put(position, now);
        put(own, position, offset);
        put(twin, position, offset);
        if (!log.isEmpty()) {
            dependencies.put(position.row(), log.get(log.size() - 1));
        }
    }

    boolean hasReset(Position position, int id) {
        return resets.getOrDefault(position, Set.of()).contains(id);
    }

    void addReset(Position position, int id) {
        resets.computeIfAbsent(position, key -> new HashSet<>()).add(id);
    }

    /** Returns a digest of the broker's own table, which is above 0. */
    long digest() {
        long digest = 0;
        for (Map.Entry<String, Map<Integer, Long>> row : own.entrySet()) {
            for (Map.Entry<Integer, Long> queue : row.getValue().entrySet()) {
                long word = (31L * row.getKey().hashCode() + queue.getKey()) * 0x9e3779b97f4a7c15L + queue.getValue();
                digest += new SplittableRandom(word).nextLong();
            }
        }
        return 1 + (digest >>> 8);
    }
}
