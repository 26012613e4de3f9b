package io.tidemark.broker.gain;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Estimates how many groups receive a message that the broker writes again. A group reads a topic if its offsets there move. */
public final class Readers {
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A slave's offsets can stand still for a minute. */
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(3);

    /** With each refresh, so that a topic's weight halves in about half a minute. */
    private static final double DECAY = 0.9;

    private static final double WEIGHT_MIN = 0.01;

    private final Map<String, Double> weights = new ConcurrentHashMap<>();
    private Map<String, Seen> rows = new HashMap<>();
    private long refreshedNanos;
    private volatile double mean = 1;

    private static final class Seen {
        int hash;
        long movedNanos;
    }

    public Readers(long nowNanos) {
        refreshedNanos = nowNanos;
    }

    /** Records a message that the broker will write to a topic. Thread-safe. */
    public void scheduled(String topic) {
        weights.merge(topic, 1.0, Double::sum);
    }

    /** Must be polled by one thread at a time. */
    public void follow(Map<String, ? extends Map<Integer, Long>> table, long nowNanos) {
        if (weights.isEmpty() || nowNanos - refreshedNanos < REFRESH_NANOS) {
            return;
        }
        refreshedNanos = nowNanos;
        Map<String, Integer> groups = countGroups(table, nowNanos);
        double messages = 0;
        double deliveries = 0;
        for (Map.Entry<String, Double> topic : weights.entrySet()) {
            messages += topic.getValue();
            deliveries += topic.getValue() * groups.getOrDefault(topic.getKey(), 1);
        }
        mean = deliveries / messages;
        weights.replaceAll((topic, weight) -> weight * DECAY);
        weights.values().removeIf(weight -> weight < WEIGHT_MIN);
    }

    private Map<String, Integer> countGroups(Map<String, ? extends Map<Integer, Long>> table, long nowNanos) {
        Map<String, Integer> groups = new HashMap<>();
        Map<String, Seen> present = new HashMap<>();
        table.forEach((name, offsets) -> {
            String topic = name.substring(0, Math.max(0, name.indexOf('@')));
            if (weights.containsKey(topic)) {
                Seen row = rows.get(name);
                if (row == null) {
                    row = new Seen();
                    row.movedNanos = nowNanos - IDLE_NANOS;
                } else if (row.hash != offsets.hashCode()) {
                    row.movedNanos = nowNanos;
                }
                row.hash = offsets.hashCode();
                present.put(name, row);
                if (nowNanos - row.movedNanos < IDLE_NANOS) {
                    groups.merge(topic, 1, Integer::sum);
                }
            }
        });
        rows = present;
        return groups;
    }

    /** Returns the deliveries of so many messages, counting at least one for each. Thread-safe. */
    public long deliveries(long messages) {
        return Math.round(messages * mean);
    }
}
