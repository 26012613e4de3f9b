package io.tidemark.broker.lag;

import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.reset.ResetStatus;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.wire.QueueCause;
import io.tidemark.broker.wire.QueueReport;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the broker's offsets with its queues, one pass per report. It only measures; Tidemark derives the status. Any
 * thread may call {@link #touch}, {@link #popped}, {@link #pulled}, {@link #requested} and {@link #reset}; the other methods belong to
 * the thread {@code tidemark-report}.
 */
public final class LagTracker {
    /** Limits on the lookups of one pass, which may read from the disk. The others wait for a later pass. */
    private static final int LOOKUPS_MAX = 10_000;

    private static final long LOOKUP_MILLIS_MAX = 250;

    private final Supplier<Map<String, ? extends Map<Integer, Long>>> table;
    private final BrokerOffsets.Changes changes;
    private final Queues queues;
    private final CatalogReporter catalog;
    private final FilterEvents filterEvents;
    private final Supplier<Map<String, Map<Integer, ResetStatus>>> resets;
    private final LongSupplier nanoClock;
    private final LongSupplier wallMillis;
    private final Map<String, TrackedRow> rows = new ConcurrentHashMap<>();
    private final Map<String, TrackedGroup> groups = new HashMap<>();
    private final Map<String, TopicBounds> topics = new HashMap<>();

    private final Pulls pulls = new Pulls();

    /** Whether passes are made, which also free the memory of {@link #pulls}. */
    private volatile boolean isTracking;

    /** Whether {@link #rows} has exactly the table's rows as of the last pass. */
    private boolean hasAllRows;

    /** By group, as of the current pass. */
    private final Map<String, Subscriptions> subscriptions = new HashMap<>();

    /**
     * @param table supplies the broker's live table
     * @param resets supplies the states of the resets, by row name and queue id
     */
    public LagTracker(
            Supplier<Map<String, ? extends Map<Integer, Long>>> table,
            BrokerOffsets.Changes changes,
            Queues queues,
            Supplier<Map<String, Map<Integer, ResetStatus>>> resets,
            BiConsumer<String, String> history,
            LongSupplier nanoClock,
            LongSupplier wallMillis) {
        this.table = table;
        this.changes = changes;
        this.queues = queues;
        this.catalog = new CatalogReporter(queues, nanoClock);
        this.filterEvents = new FilterEvents(history);
        this.resets = resets;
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

    /**
     * Records the connection of a consumer's commit or POP. Consumers commit the queues that they have every 5 s, even
     * when they have stopped pulling. Neither blocks nor allocates.
     *
     * @param queueId negative for any of the row's queues
     */
    public void requested(String row, int queueId, Object connection) {
        TrackedRow tracked = rows.get(row);
        if (tracked != null) {
            tracked.requested(queueId, connection);
        }
    }

    /**
     * Whether a pull must be passed to {@link #pulled}. That of a consumer which keeps up need not.
     *
     * @param commit the offset that the pull commits, or -1
     */
    public boolean needsPull(long offset, long commit) {
        return isTracking && (commit < 0 || offset - commit > QueuePulls.BATCH);
    }

    /**
     * Records a pull before the broker serves it.
     *
     * @param isPush whether the pull is known not to be a pull consumer's
     */
    public void pulled(String row, int queueId, Object connection, long offset, long commit, boolean isPush) {
        long now = millis();
        pulls.of(row, queueId, now).requested(connection, offset, commit, isPush, now);
    }

    /** Records that an operator has reset some of a row's queues. Does not block. */
    public void reset(String row) {
        TrackedRow tracked = rows.get(row);
        if (tracked != null) {
            tracked.reset();
        }
    }

    /** Forgets all observations. */
    void clear() {
        isTracking = false;
        pulls.clear();
        rows.clear();
        groups.clear();
        hasAllRows = false;
    }

    QueueReport pass() {
        return pass(Collections.emptyList());
    }

    /** Makes one pass over the table, and returns its report, with the facts of the topics that a node has asked about. */
    QueueReport pass(List<String> asked) {
        long now = millis();
        long wall = wallMillis.getAsLong();
        isTracking = true;
        Map<String, ? extends Map<Integer, Long>> live = table.get();
        subscriptions.clear();
        queues.subscribers().forEach((group, all) -> subscriptions.put(group, new Subscriptions(all)));
        Map<String, Map<Integer, ResetStatus>> resetRows = resets.get();
        Map<String, Set<String>> mixed = mixedFilters();
        filterEvents.update(mixed, key -> offsets(key, live));
        List<TrackedRow> lagging = new ArrayList<>();
        List<TrackedRow> withoutLag = new ArrayList<>();
        boolean hasProxy = queues.hasProxy();
        groups.values().forEach(TrackedGroup::startPass);
        BiConsumer<String, Map<Integer, Long>> observe = (key, positions) -> {
            TrackedRow row = tracked(key);
            if (row != null) {
                TopicBounds bounds = topics.computeIfAbsent(row.topic, topic -> new TopicBounds(queues, topic));
                row.setResets(resetRows.getOrDefault(key, Collections.emptyMap()));
                if (row.observe(positions, bounds, group(row, now), now)) {
                    lagging.add(row);
                } else if (row.hasLosses() || resetRows.containsKey(key)) {
                    withoutLag.add(row);
                }
                group(row, now).addRow(row.isInUse(now, hasProxy));
            }
        };
        observeRows(live, resetRows.keySet(), observe);
        lagging.forEach(row -> row.setActive(isActive(row, now, hasProxy), now));
        lagging.stream()
                .filter(row -> subscriptions(row).areAll(Subscriber.Style.PULL))
                .forEach(row -> row.readTo(queues.pulled(row.key), now));
        lookUp(lagging, now, wall);
        lagging.forEach(row -> row.findClients(queues, pulls, group(row, now), now));
        pulls.expire(now);

        QueueReport report = new QueueReport();
        topics.values().forEach(bounds -> bounds.addTo(report));
        lagging.sort(Comparator.comparingInt(TrackedRow::priority));
        lagging.forEach(row -> row.addTo(report, now, wall));
        mixed.forEach(report::filters);
        Stream.concat(lagging.stream(), withoutLag.stream())
                .forEach(row -> row.addCausesTo(report, subscriptions(row), cause(row, now, hasProxy), now));
        Stream.concat(lagging.stream(), withoutLag.stream())
                .forEach(row -> row.addResetsTo(report, subscriptions(row)));
        groups.values().forEach(group -> group.addTo(report, queues, now, wall));
        lagging.forEach(row -> row.addDetailsTo(report));
        withoutLag.forEach(row -> row.addDetailsTo(report));
        lagging.forEach(row -> row.addReadsTo(report, queues, subscriptions(row), now));
        lagging.forEach(row -> row.addTurnsTo(report, now));
        groups.values().forEach(group -> group.addProgressTo(report, now));
        report.resetsOnServer(queues.resetsOnServer());
        catalog.addTo(report, asked);
        return report;
    }

    /** Whether the broker's catalog has changed since the last pass. */
    boolean hasNewCatalog() {
        return catalog.hasChanged();
    }

    /** Observes all rows that are not known to be idle. */
    private void observeRows(
            Map<String, ? extends Map<Integer, Long>> live,
            Set<String> resetRows,
            BiConsumer<String, Map<Integer, Long>> observe) {
        Set<String> missing = missingRows(live);
        Set<String> changed = changes.take();
        if (changed != null && hasAllRows && missing.isEmpty()) {
            topics.values().forEach(TopicBounds::refresh);
            Stream.concat(changed.stream(), resetRows.stream())
                    .map(rows::get)
                    .filter(Objects::nonNull)
                    .forEach(TrackedRow::wake);
            for (TrackedRow row : rows.values()) {
                Map<Integer, Long> positions = row.isIdle() ? null : live.get(row.key);
                if (positions != null) {
                    observe.accept(row.key, positions);
                }
            }
            return;
        }
        topics.clear();
        live.forEach((key, positions) -> {
            missing.remove(key);
            observe.accept(key, positions);
        });
        missing.forEach(key -> observe.accept(key, Collections.emptyMap()));
        groups.values().removeIf(group -> group.rows() == 0);
        if (rows.size() > groups.values().stream().mapToInt(TrackedGroup::rows).sum()) {
            rows.keySet().removeIf(key -> !live.containsKey(key) && !missing.contains(key));
        }
        hasAllRows = missing.isEmpty();
    }

    /** Returns a row's offsets in the last pass, by queue id. Without one, it is where the group began; -1 if it has not begun. */
    private long[] offsets(String key, Map<String, ? extends Map<Integer, Long>> live) {
        TrackedRow row = rows.get(key);
        Map<Integer, Long> positions = live.get(key);
        long[] offsets = new long[Math.min(queues.readable(RowNames.topic(key)), QueueReport.QUEUE_IDS)];
        Arrays.setAll(offsets, queueId -> {
            long known = row == null ? -1 : row.offset(queueId);
            QueuePulls pulled = pulls.find(key, queueId);
            long firstPull = pulled == null ? -1 : pulled.lowestOffset();
            long committed = positions == null ? -1 : positions.getOrDefault(queueId, -1L);
            return known >= 0
                    ? known
                    : LongStream.of(firstPull, committed)
                            .filter(at -> at >= 0)
                            .min()
                            .orElse(-1);
        });
        return offsets;
    }

    /** The broker filters by the last heartbeat's expression, and each consumer by its own, so neither loss leaves any lag. */
    private Map<String, Set<String>> mixedFilters() {
        Map<String, Set<String>> mixed = new HashMap<>();
        subscriptions.forEach((group, ofGroup) -> {
            for (String topic : ofGroup.topics()) {
                if (ofGroup.filters(topic).size() > 1 && queues.readable(topic) > 0) {
                    mixed.put(RowNames.of(topic, group), ofGroup.filters(topic));
                }
            }
        });
        return mixed;
    }

    /** Returns what keeps a row's group from reading its topic, or null if nothing is known to. */
    private @Nullable QueueCause cause(TrackedRow row, long now, boolean hasProxy) {
        Subscriptions ofGroup = subscriptions(row);
        if (ofGroup.areAll(Subscriber.Style.BROADCASTING)) {
            return QueueCause.BROADCASTING;
        }
        return isDropped(row, now, hasProxy) ? QueueCause.UNSUBSCRIBED : obstacle(row.topic, row.group, ofGroup);
    }

    private @Nullable QueueCause obstacle(String topic, String group, Subscriptions ofGroup) {
        QueueCause restriction = queues.restriction(topic, group);
        return restriction != null ? restriction : ofGroup.mistake(topic);
    }

    /** Returns the rows that the table lacks because an obstacle keeps a group from all of a topic's queues on this broker. */
    private Set<String> missingRows(Map<String, ?> live) {
        Set<String> missing = new HashSet<>();
        subscriptions.forEach((group, ofGroup) -> ofGroup.topics().stream()
                .filter(topic -> !live.containsKey(RowNames.of(topic, group)))
                .filter(topic -> queues.readable(topic) > 0 && obstacle(topic, group, ofGroup) != null)
                .map(topic -> RowNames.of(topic, group))
                .forEach(missing::add));
        return missing;
    }

    private Subscriptions subscriptions(TrackedRow row) {
        return subscriptions.getOrDefault(row.group, Subscriptions.UNKNOWN);
    }

    /** Whether a row's group runs without its topic. */
    private boolean isDropped(TrackedRow row, long now, boolean hasProxy) {
        String topic = row.subscribedTopic;
        return subscriptions(row).excludes(topic)
                && !rows.getOrDefault(RowNames.of(topic, row.group), row).isInUse(now, hasProxy);
    }

    private TrackedGroup group(TrackedRow row, long now) {
        return groups.computeIfAbsent(row.group, name -> new TrackedGroup(name, now));
    }

    private @Nullable TrackedRow tracked(String key) {
        TrackedRow row = rows.get(key);
        if (row == null && RowNames.isReplicated(key) && !RowNames.topic(key).isEmpty()) {
            row = rows.computeIfAbsent(key, TrackedRow::new);
        }
        return row;
    }

    /** Whether a row has running consumers. POP consumers read retry topics without ever naming them. */
    private boolean isActive(TrackedRow row, long now, boolean hasProxy) {
        if (row.isInUse(now, hasProxy) || subscriptions(row).topics().contains(row.topic)) {
            return true;
        }
        Set<String> subscribed = queues.subscribedTopics(row.group);
        return row.isRetry ? !subscribed.isEmpty() || group(row, now).isInUse() : subscribed.contains(row.topic);
    }

    /** Does the lookups that have waited longest, and then continues those whose filter has more to compare. */
    private void lookUp(List<TrackedRow> lagging, long now, long wall) {
        Deque<Backlog> due = lagging.stream()
                .flatMap(row -> row.backlogs().stream())
                .filter(Backlog::needsLookup)
                .sorted(Comparator.comparingLong(Backlog::lookedUpAt))
                .limit(LOOKUPS_MAX)
                .collect(Collectors.toCollection(ArrayDeque::new));
        long started = millis();
        for (int i = 0; i < LOOKUPS_MAX && !due.isEmpty() && millis() - started < LOOKUP_MILLIS_MAX; i++) {
            Backlog backlog = due.removeFirst();
            backlog.lookUp(queues, now, wall);
            if (backlog.needsLookup()) {
                due.addLast(backlog);
            }
        }
    }

    private long millis() {
        return TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong());
    }
}
