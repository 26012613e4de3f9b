package io.tidemark.broker.sync.term;

import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.wire.Row;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The offsets that consumers get in place of those in the broker's table: offsets that are lowered to a short log, and on a
 * slave, Tidemark's offsets. They are no commits, so they reach neither the broker's file nor Tidemark. Each holds only until
 * its position moves. Thread-safe.
 */
public final class ServedOffsets {
    private static final String RETRY_PREFIX = "%RETRY%";

    private final OwnStore store;

    /** By group, row name and queue id. */
    private final Map<String, Map<String, Map<Integer, Substitute>>> groups = new HashMap<>();

    private volatile boolean empty = true;
    private volatile boolean hasTaken;

    private static final class Substitute {
        /** The table's offset for which this one is served; null if the table lacks the position. */
        final @Nullable Long own;

        final long served;

        Substitute(@Nullable Long own, long served) {
            this.own = own;
            this.served = served;
        }
    }

    public ServedOffsets(OwnStore store) {
        this.store = store;
    }

    /**
     * Lowers the offsets that were beyond their queue's end when the log ended at {@code logEnd}, and returns their number. A
     * consumer would otherwise skip the messages that the broker stores there later.
     */
    public int lowerAll(TableCopy table, long logEnd) {
        // By topic and queue id, the highest offset found to be within the log. Many groups read the same queue.
        Map<String, Map<Integer, Long>> within = new HashMap<>();
        int lowered = 0;
        for (Row row : table.rows()) {
            Map<Integer, Long> checked = within.computeIfAbsent(RowNames.topic(row.key()), topic -> new HashMap<>());
            for (int i = 0; i < row.size(); i++) {
                if (row.offset(i) <= checked.getOrDefault(row.queueId(i), 0L)
                        || store.touched.has(row.key(), row.queueId(i))) {
                    continue;
                }
                if (lower(row.key(), row.queueId(i), row.offset(i), logEnd)) {
                    // RocketMQ 4.9 keeps the offsets of a deleted topic, which say nothing about the log.
                    lowered += store.log.hasTopic(RowNames.topic(row.key())) ? 1 : 0;
                } else {
                    checked.put(row.queueId(i), row.offset(i));
                }
            }
        }
        return lowered;
    }

    /** Lowers one offset like {@link #lowerAll}, and returns whether that was necessary. */
    private boolean lower(String row, int queueId, long own, long logEnd) {
        long served = store.attempts.get(
                "reading a queue", () -> store.log.resumeAt(RowNames.topic(row), queueId, own, logEnd), own);
        if (served != own) {
            put(row, queueId, own, served);
        }
        return served != own;
    }

    /** Puts an offset from Tidemark into the table. */
    public void take(String row, int queueId, long offset) {
        remove(row, queueId);
        hasTaken = true;
        long repeats = store.log.repeats(RowNames.topic(row), queueId, store.ownOffset(row, queueId), offset);
        store.avoided.offer(row, queueId, offset, repeats);
        store.offsets.commit(row, queueId, offset);
        lower(row, queueId, offset, Long.MAX_VALUE);
    }

    public boolean hasTaken() {
        return hasTaken;
    }

    public synchronized void put(String row, int queueId, @Nullable Long own, long served) {
        groups.computeIfAbsent(RowNames.group(row), group -> new HashMap<>())
                .computeIfAbsent(row, name -> new HashMap<>())
                .put(queueId, new Substitute(own, served));
        empty = false;
    }

    public boolean isEmpty() {
        return empty;
    }

    /** Returns the offset to serve for a position, or null for the one in the table. */
    public @Nullable Long get(String row, int queueId) {
        if (empty) {
            return null;
        }
        Substitute substitute;
        synchronized (this) {
            substitute = positions(row).get(queueId);
            if (substitute != null && recordIfMoved(row, queueId, substitute)) {
                remove(row, queueId);
            }
        }
        return substitute != null && holds(row, queueId, substitute) ? substitute.served : null;
    }

    /** Returns whether a position has moved. A merge could not tell, once progress has brought it back to its old offset. */
    private boolean recordIfMoved(String row, int queueId, Substitute substitute) {
        boolean moved = !Objects.equals(store.ownOffset(row, queueId), substitute.own);
        if (moved) {
            store.touched.add(row, queueId);
        }
        return moved;
    }

    private boolean holds(String row, int queueId, Substitute substitute) {
        Long own = store.ownOffset(row, queueId);
        return Objects.equals(own, substitute.own)
                && (own == null || !store.log.restartsQueue(RowNames.topic(row), queueId, own));
    }

    /** Writes the offsets of a row and of its group's retry topics into the table, where POP reads them. */
    public void commit(String row) {
        if (empty) {
            return;
        }
        synchronized (this) {
            rowsOfGroup(row).forEach((name, positions) -> {
                if (name.equals(row) || name.startsWith(RETRY_PREFIX)) {
                    positions.forEach((queueId, substitute) -> {
                        if (holds(name, queueId, substitute)) {
                            store.offsets.commit(name, queueId, substitute.served);
                        }
                        // Progress can bring the position back to the offset that it had before.
                        store.touched.add(name, queueId);
                    });
                    positions.clear();
                }
            });
        }
    }

    public void remove(String row, int queueId) {
        if (!empty) {
            synchronized (this) {
                positions(row).keySet().remove(queueId);
            }
        }
    }

    public synchronized void removeRow(String row) {
        rowsOfGroup(row).keySet().remove(row);
    }

    /** Forgets the positions that have moved, which could otherwise return to the same offset by progress. */
    public synchronized void prune() {
        for (Map<String, Map<Integer, Substitute>> rows : groups.values()) {
            rows.forEach((row, positions) ->
                    positions.entrySet().removeIf(at -> recordIfMoved(row, at.getKey(), at.getValue())));
            rows.values().removeIf(Map::isEmpty);
        }
        groups.values().removeIf(Map::isEmpty);
        empty = groups.isEmpty();
    }

    private Map<String, Map<Integer, Substitute>> rowsOfGroup(String row) {
        return groups.getOrDefault(RowNames.group(row), Collections.emptyMap());
    }

    private Map<Integer, Substitute> positions(String row) {
        return rowsOfGroup(row).getOrDefault(row, Collections.emptyMap());
    }
}
