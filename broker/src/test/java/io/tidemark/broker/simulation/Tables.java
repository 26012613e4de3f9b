package io.tidemark.broker.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A broker's offset table together with that of its stock twin. Both are saved, copied and lost at the same moments. */
final class Tables {

    final Map<String, Map<Integer, Long>> own = new ConcurrentHashMap<>();

    /** Only consumers and operators change the twin. */
    final Map<Position, Move> twin = new HashMap<>();

    /** By position, the log's last message when the offset in {@link #own} was written. */
    final Map<Position, Message> dependencies = new HashMap<>();

    /** The row of the {@link SimulatedRetries}. */
    Delays retries = Delays.NONE;

    Ancestry ancestry = new Ancestry();

    /** Whether this is a slave's file from before the plug-in saw the copy in it. */
    boolean savedByCopy;

    /** Whether this is the file that a master which began without offsets has saved with its merge. It counts as lost too. */
    boolean savedAfterLoss;

    Tables copy() {
        Tables copy = new Tables();
        own.forEach((row, offsets) -> copy.own.put(row, new ConcurrentHashMap<>(offsets)));
        copy.twin.putAll(twin);
        copy.dependencies.putAll(dependencies);
        copy.retries = retries;
        copy.ancestry = ancestry.copy();
        return copy;
    }

    /** Replaces the rows that the other tables have and keeps the rest, as a slave does. */
    void putAll(Tables other) {
        other.own.forEach((row, offsets) -> own.put(row, new ConcurrentHashMap<>(offsets)));
        other.twin.forEach((position, move) -> {
            if (move.offset() != null || twin(position).offset() == null) {
                twin.put(position, move);
            }
        });
        other.dependencies.forEach((position, message) -> {
            if (get(other.own, position) != null) {
                dependencies.put(position, message);
            }
        });
        retries = other.retries.own() == 0 ? retries : other.retries;
        ancestry = other.ancestry.copy();
    }

    Move twin(Position position) {
        return twin.getOrDefault(position, Move.NONE);
    }

    boolean isBeyondQueue(Position position, Store store) {
        return Objects.requireNonNullElse(get(own, position), 0L)
                > store.queue(position).size();
    }

    boolean twinHasOffsets() {
        return twin.values().stream().anyMatch(move -> move.offset() != null);
    }

    static @Nullable Long get(Map<String, Map<Integer, Long>> table, Position position) {
        return table.getOrDefault(position.row(), Map.of()).get(position.queueId());
    }

    static void put(Map<String, Map<Integer, Long>> table, Position position, long offset) {
        table.computeIfAbsent(position.row(), row -> new ConcurrentHashMap<>()).put(position.queueId(), offset);
    }

    void putOwn(Position position, long offset, Store store) {
        put(own, position, offset);
        dependencies.compute(position, (key, before) -> store.last());
    }

    /** Returns a digest of the broker's own table, which is above 0. */
    long digest() {
        long digest = retries.own() << 8;
        for (Map.Entry<String, Map<Integer, Long>> row : own.entrySet()) {
            for (Map.Entry<Integer, Long> queue : row.getValue().entrySet()) {
                long word = (31L * row.getKey().hashCode() + queue.getKey()) * 0x9e3779b97f4a7c15L + queue.getValue();
                digest += new SplittableRandom(word).nextLong();
            }
        }
        return 1 + (digest >>> 8);
    }
}
