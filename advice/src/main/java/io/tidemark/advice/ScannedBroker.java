package io.tidemark.advice;

import io.tidemark.core.text.Words;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The samples of one broker's offsets during a scan. A failover repeats what the master has beyond its slave. A broker without a
 * slave repeats what it has not saved, which follows from its groups' pace. Not thread-safe.
 */
public final class ScannedBroker {

    final ReplicaSet replicas;
    private final long saveMillis;
    private final Map<String, Series> groups = new HashMap<>();
    private final Series total = new Series();
    private int samples;
    private long unknownToSlave;
    private @Nullable Sample first;
    private Difference consumed = new Difference(Map.of(), 0, 0);
    private long periodMillis;

    private record Sample(long millis, Map<String, Map<Integer, Long>> offsets) {}

    /** How far one table is ahead of another, and how many of its started positions the other lacks. */
    private record Difference(Map<String, Long> byGroup, long total, long lacking) {}

    private static final class Series {
        long last;
        long sum;
        long peak;

        void add(long messages) {
            last = messages;
            sum += messages;
            peak = Math.max(peak, messages);
        }
    }

    /** @param saveMillis the time between the master's saves of its offsets */
    public ScannedBroker(ReplicaSet replicas, long saveMillis) {
        this.replicas = replicas;
        this.saveMillis = saveMillis;
    }

    /**
     * Adds the tables of one moment, each by {@code topic@group} and queue id. The slave that is furthest behind counts.
     *
     * @param slaves read before the master's
     */
    public void add(long millis, Map<String, Map<Integer, Long>> master, List<Map<String, Map<Integer, Long>>> slaves) {
        first = first == null ? new Sample(millis, master) : first;
        consumed = difference(master, first.offsets());
        periodMillis = millis - first.millis();
        samples++;
        slaves.stream()
                .map(slave -> difference(master, slave))
                .max(Comparator.comparingLong(Difference::total))
                .ifPresent(worst -> {
                    worst.byGroup().keySet().forEach(group -> groups.putIfAbsent(group, new Series()));
                    groups.forEach((group, series) -> series.add(worst.byGroup().getOrDefault(group, 0L)));
                    total.add(worst.total());
                    unknownToSlave = worst.lacking();
                });
    }

    private static Difference difference(
            Map<String, Map<Integer, Long>> later, Map<String, Map<Integer, Long>> earlier) {
        Map<String, Long> byGroup = new HashMap<>();
        long lacking = 0;
        for (Map.Entry<String, Map<Integer, Long>> row : later.entrySet()) {
            String group = row.getKey().substring(row.getKey().indexOf('@') + 1);
            // The rows of broadcasting consumers and of the broker's own services are no group's progress.
            if (group.contains("@") || group.startsWith("CID_RMQ_SYS_")) {
                continue;
            }
            Map<Integer, Long> before = earlier.getOrDefault(row.getKey(), Map.of());
            for (Map.Entry<Integer, Long> position : row.getValue().entrySet()) {
                Long offset = before.get(position.getKey());
                if (offset == null) {
                    lacking += position.getValue() > 0 ? 1 : 0;
                } else if (position.getValue() > offset) {
                    byGroup.merge(group, position.getValue() - offset, Long::sum);
                }
            }
        }
        return new Difference(
                byGroup, byGroup.values().stream().mapToLong(Long::longValue).sum(), lacking);
    }

    boolean hasSamples() {
        return samples > 0;
    }

    boolean hasMoved() {
        return consumed.total() > 0;
    }

    ScanReport.Broker total() {
        return new ScanReport.Broker(
                replicas.broker(),
                replicas.replicas().get(0).release(),
                replicas.replicas().size() - 1,
                replicas.hasSlaves() ? measured(total) : estimated(consumed.total()));
    }

    List<ScanReport.Group> groups() {
        Map<String, ScanReport.Messages> repeats = new HashMap<>();
        if (replicas.hasSlaves()) {
            groups.forEach((group, series) -> repeats.put(group, measured(series)));
        } else {
            consumed.byGroup().forEach((group, messages) -> repeats.put(group, estimated(messages)));
        }
        return repeats.entrySet().stream()
                .map(group -> new ScanReport.Group(group.getKey(), replicas.broker(), group.getValue()))
                .toList();
    }

    Optional<String> unseen() {
        return unknownToSlave == 0
                ? Optional.empty()
                : Optional.of("A slave of " + replicas.broker() + " has no offset for "
                        + Words.count(unknownToSlave, "position")
                        + ", which the figures leave out. Consumers would start there as a new group does.");
    }

    private ScanReport.Messages measured(Series series) {
        return new ScanReport.Messages(series.last, series.sum / samples, series.peak);
    }

    private ScanReport.Messages estimated(long consumedMessages) {
        long peak = periodMillis == 0 ? 0 : consumedMessages * saveMillis / periodMillis;
        return new ScanReport.Messages(peak / 2, peak / 2, peak);
    }
}
