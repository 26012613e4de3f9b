package io.tidemark.broker.lag;

import io.tidemark.broker.sync.RowNames;
import io.tidemark.broker.wire.QueueReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the broker's offsets with its queues, one pass per report. It only measures; Tidemark derives the status. Any
 * thread may call {@link #touch} and {@link #popped}; the other methods belong to the thread
 * {@code tidemark-report}.
 */
public final class LagTracker {
    /** Limits on the lookups of one pass, which may read from the disk. The others wait for a later pass. */
    private static final int LOOKUPS_MAX = 10_000;

    private static final long LOOKUP_MILLIS_MAX = 250;

    private static final String RETRY_PREFIX = "%RETRY%";

    private final Supplier<Map<String, ? extends Map<Integer, Long>>> table;
    private final Queues queues;
    private final LongSupplier nanoClock;
    private final LongSupplier wallMillis;
    private final Map<String, TrackedRow> rows = new ConcurrentHashMap<>();

    /** @param table supplies the broker's live table */
    public LagTracker(
            Supplier<Map<String, ? extends Map<Integer, Long>>> table,
            Queues queues,
            LongSupplier nanoClock,
            LongSupplier wallMillis) {
        this.table = table;
        this.queues = queues;
        this.nanoClock = nanoClock;
        this.wallMillis = wallMillis;
    }

    /** Records that a consumer has committed or popped in a row. Neither blocks nor allocates. */
    public void touch(String row) {
        TrackedRow tracked = rows.get(row);
        if (tracked != null) {
            tracked.touch();
        }
    }

    /**
     * Records the origin of a POP that the broker has processed. A proxy in cluster mode does not register its consumers
     * with the broker, and a stuck one sends nothing. They therefore count as running for as long as the proxy does.
     *
     * @param proxyIsOpen returns whether the request's connection is still open; null if that connection is a registered
     *     consumer of the group, and thus no proxy
     */
    public void popped(String row, @Nullable BooleanSupplier proxyIsOpen) {
        TrackedRow tracked = rows.get(row);
        if (tracked == null && table.get().containsKey(row)) {
            // A consumer can get stuck before a pass has seen its row.
            tracked = tracked(row);
        }
        if (tracked != null) {
            tracked.popped(proxyIsOpen);
        }
    }

    /** Forgets all observations. */
    void clear() {
        rows.clear();
    }

    /** Makes one pass over the table, and returns its report. */
    QueueReport pass() {
        long now = millis();
        Map<String, ? extends Map<Integer, Long>> live = table.get();
        rows.keySet().removeIf(key -> !live.containsKey(key));
        Map<String, TopicBounds> topics = new HashMap<>();
        List<TrackedRow> lagging = new ArrayList<>();
        live.forEach((key, positions) -> {
            TrackedRow row = tracked(key);
            if (row != null) {
                TopicBounds bounds = topics.computeIfAbsent(row.topic(), topic -> new TopicBounds(queues, topic));
                if (row.observe(positions, bounds, now)) {
                    lagging.add(row);
                }
            }
        });
        findConsumers(lagging, now);
        lookUp(lagging, now);

        QueueReport report = new QueueReport();
        topics.values().forEach(bounds -> bounds.addTo(report));
        lagging.sort(Comparator.comparingInt(TrackedRow::priority));
        long wall = wallMillis.getAsLong();
        lagging.forEach(row -> row.addTo(report, now, wall));
        return report;
    }

    private @Nullable TrackedRow tracked(String key) {
        TrackedRow row = rows.get(key);
        if (row == null && RowNames.isReplicated(key) && !RowNames.topic(key).isEmpty()) {
            row = rows.computeIfAbsent(key, TrackedRow::new);
        }
        return row;
    }

    /** Decides which rows have running consumers. POP consumers read retry topics without ever naming them. */
    private void findConsumers(List<TrackedRow> lagging, long now) {
        boolean hasProxy = queues.hasProxy();
        Set<String> groupsInUse = null;
        for (TrackedRow row : lagging) {
            if (row.isInUse(now, hasProxy)) {
                row.setActive(true, now);
                continue;
            }
            String group = row.group();
            Set<String> subscribed = queues.subscribedTopics(group);
            if (row.topic().startsWith(RETRY_PREFIX + group)) {
                groupsInUse = groupsInUse == null ? groupsInUse(now, hasProxy) : groupsInUse;
                row.setActive(!subscribed.isEmpty() || groupsInUse.contains(group), now);
            } else {
                row.setActive(subscribed.contains(row.topic()), now);
            }
        }
    }

    private Set<String> groupsInUse(long now, boolean hasProxy) {
        return rows.values().stream()
                .filter(row -> row.isInUse(now, hasProxy))
                .map(TrackedRow::group)
                .collect(Collectors.toSet());
    }

    /** Does the lookups that have waited longest. */
    private void lookUp(List<TrackedRow> lagging, long now) {
        List<Backlog> due = lagging.stream()
                .flatMap(row -> row.backlogs().stream())
                .filter(Backlog::needsLookup)
                .sorted(Comparator.comparingLong(Backlog::lookedUpAt))
                .limit(LOOKUPS_MAX)
                .collect(Collectors.toList());
        long started = millis();
        for (int i = 0; i < due.size() && millis() - started < LOOKUP_MILLIS_MAX; i++) {
            due.get(i).lookUp(queues, now);
        }
    }

    private long millis() {
        return TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong());
    }
}
