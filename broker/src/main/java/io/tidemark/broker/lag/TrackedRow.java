package io.tidemark.broker.lag;

import io.tidemark.broker.sync.RowNames;
import io.tidemark.broker.wire.QueueReport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One row of the broker's table as the previous pass saw it. Any thread may call {@link #touch} and {@link #popped};
 * everything else belongs to the thread {@code tidemark-report}.
 */
final class TrackedRow {
    /** For how long a request shows that consumers are running. They commit every 5 s, even if nothing has moved. */
    private static final long SEEN_MILLIS = 20_000;

    private static final long NEVER = Long.MIN_VALUE;

    private final String key;
    private final String topic;

    /** In ascending order. The next two arrays are parallel to it. */
    private int[] queueIds = {};

    private long[] offsets = {};
    private @Nullable Backlog[] backlogs = {};

    /** The size of the broker's row, which also counts positions that cannot be reported. */
    private int size;

    private volatile boolean touched;

    /** Whether the connection of the last POP is still open. Null unless that POP came through a proxy. */
    private volatile @Nullable BooleanSupplier proxyIsOpen;

    private long seenAt = NEVER;
    private long activeAt = NEVER;

    TrackedRow(String key) {
        this.key = key;
        this.topic = RowNames.topic(key);
    }

    String topic() {
        return topic;
    }

    String group() {
        return RowNames.group(key);
    }

    /** Records a consumer's request for this row. */
    void touch() {
        if (!touched) {
            touched = true;
        }
    }

    /** Records the origin of the last POP, as {@link LagTracker#popped} describes. */
    void popped(@Nullable BooleanSupplier proxyIsOpen) {
        this.proxyIsOpen = proxyIsOpen;
    }

    /** Compares the row's positions with their queues. Returns whether any has lag. */
    boolean observe(Map<Integer, Long> positions, TopicBounds bounds, long now) {
        if (positions.size() != size) {
            align(positions);
        }
        boolean lagging = false;
        for (int i = 0; i < queueIds.length; i++) {
            // The end is read first, so that a consumer that keeps up has reached it.
            TopicBounds.Queue queue = bounds.queue(queueIds[i]);
            Long offset = positions.get(queueIds[i]);
            if (offset == null) {
                size = -1;
            }
            lagging |= observe(i, offset == null ? -1 : offset, queue, now);
        }
        if (touched) {
            touched = false;
            seenAt = now;
        }
        if (!lagging) {
            activeAt = NEVER;
        }
        return lagging;
    }

    private boolean observe(int i, long offset, TopicBounds.Queue queue, long now) {
        long previous = offsets[i];
        offsets[i] = offset;
        if (previous >= 0 && offset > previous) {
            seenAt = now;
        }
        if (offset < 0 || Math.max(offset, queue.start) >= queue.end) {
            backlogs[i] = null;
            return false;
        }
        Backlog backlog = backlogs[i];
        if (backlog == null) {
            backlog = new Backlog(this, queueIds[i], now);
            backlogs[i] = backlog;
        }
        backlog.observe(offset, previous, queue.start, queue.end, now);
        return true;
    }

    /** Adopts the row's current queue ids, and keeps what is known about those that remain. */
    private void align(Map<Integer, Long> positions) {
        List<Integer> all = new ArrayList<>(positions.keySet());
        int[] ids = all.stream()
                .mapToInt(id -> id)
                .filter(id -> id >= 0 && id < QueueReport.QUEUE_IDS)
                .distinct()
                .sorted()
                .toArray();
        long[] keptOffsets = new long[ids.length];
        @Nullable Backlog[] keptBacklogs = new Backlog[ids.length];
        for (int i = 0; i < ids.length; i++) {
            int before = Arrays.binarySearch(queueIds, ids[i]);
            keptOffsets[i] = before < 0 ? -1 : offsets[before];
            keptBacklogs[i] = before < 0 ? null : backlogs[before];
        }
        size = all.size();
        queueIds = ids;
        offsets = keptOffsets;
        backlogs = keptBacklogs;
    }

    /**
     * Whether a consumer has recently sent a request for this row or moved one of its offsets, or may be behind a proxy.
     * A proxy's connection closes after 120 s without requests, so any connected proxy stands in for it.
     */
    boolean isInUse(long now, boolean hasProxy) {
        BooleanSupplier isOpen = proxyIsOpen;
        return (seenAt != NEVER && now - seenAt < SEEN_MILLIS)
                || (isOpen != null && (hasProxy || isOpen.getAsBoolean()));
    }

    /** Records whether the consumers of a lagging row are running. */
    void setActive(boolean active, long now) {
        if (!active) {
            activeAt = NEVER;
        } else if (activeAt == NEVER) {
            activeAt = now;
            backlogs().forEach(Backlog::consumersStarted);
        }
    }

    List<Backlog> backlogs() {
        List<Backlog> present = new ArrayList<>(backlogs.length);
        for (Backlog backlog : backlogs) {
            if (backlog != null) {
                present.add(backlog);
            }
        }
        return present;
    }

    /** Returns 0 if the row may be stalled, 1 if it may be stopped, and otherwise 2. */
    int priority() {
        for (Backlog backlog : backlogs) {
            if (backlog != null && backlog.isStanding()) {
                return activeAt == NEVER ? 1 : 0;
            }
        }
        return 2;
    }

    void addTo(QueueReport report, long now, long wallMillis) {
        List<Backlog> present = backlogs();
        if (report.row(key, activeAt == NEVER ? QueueReport.NONE : now - activeAt, present.size())) {
            present.forEach(backlog -> backlog.addTo(report, now, wallMillis));
        }
    }
}
