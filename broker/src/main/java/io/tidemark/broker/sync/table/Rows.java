package io.tidemark.broker.sync.table;

import io.tidemark.broker.wire.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Converts between {@link Row} and maps from queue id to offset. */
public final class Rows {
    private Rows() {}

    public static Row of(String key, boolean replace, SortedMap<Integer, Long> positions) {
        int[] queueIds = new int[positions.size()];
        long[] offsets = new long[positions.size()];
        int i = 0;
        for (Map.Entry<Integer, Long> position : positions.entrySet()) {
            queueIds[i] = position.getKey();
            offsets[i++] = position.getValue();
        }
        return new Row(key, replace, queueIds, offsets);
    }

    public static SortedMap<Integer, Long> positions(@Nullable Row row) {
        SortedMap<Integer, Long> positions = new TreeMap<>();
        for (int i = 0; row != null && i < row.size(); i++) {
            positions.put(row.queueId(i), row.offset(i));
        }
        return positions;
    }

    /** Copies a row of the broker. RocketMQ stores negative numbers unchecked, but treats such a position as absent. */
    public static SortedMap<Integer, Long> valid(@Nullable Map<Integer, Long> live) {
        SortedMap<Integer, Long> positions = live == null ? new TreeMap<>() : new TreeMap<>(live);
        positions.entrySet().removeIf(position -> position.getKey() < 0 || position.getValue() < 0);
        return positions;
    }

    /** Returns the change that deletes a row. */
    public static Row deleted(String key) {
        return new Row(key, true, new int[0], new long[0]);
    }

    public static boolean hasHeld(Row row) {
        return IntStream.range(0, row.size()).anyMatch(row::held);
    }

    /** Whether a change from Tidemark is a reset, clone or delete, as opposed to a commit. */
    public static boolean isReset(Row change) {
        return change.replace() || hasHeld(change);
    }

    public static boolean isHeld(@Nullable Row row, int queueId) {
        int at = indexOf(row, queueId);
        return row != null && at >= 0 && row.held(at);
    }

    /** Returns a position's offset, or null if the row lacks it. */
    public static @Nullable Long offset(@Nullable Row row, int queueId) {
        int at = indexOf(row, queueId);
        return row == null || at < 0 ? null : row.offset(at);
    }

    /** Returns a position's offset in the broker's table, or a negative number. */
    public static long offset(Map<String, ? extends Map<Integer, Long>> table, String row, int queueId) {
        Map<Integer, Long> positions = table.get(row);
        return positions == null ? -1 : positions.getOrDefault(queueId, -1L);
    }

    /** Whether a change sets or removes a position. */
    public static boolean changes(@Nullable Row change, int queueId) {
        return change != null && (change.replace() || indexOf(change, queueId) >= 0);
    }

    /** Queue ids ascend from 0, so a position is at its id's index, or before it if the row has gaps. */
    private static int indexOf(@Nullable Row row, int queueId) {
        if (row == null) {
            return -1;
        }
        int at = Math.min(queueId, row.size() - 1);
        while (at >= 0 && row.queueId(at) > queueId) {
            at--;
        }
        return at >= 0 && row.queueId(at) == queueId ? at : -1;
    }

    /** Returns the first rows, as many as fit in one request. The limits leave a margin below the protocol's. */
    public static List<Row> firstRequest(Collection<Row> rows) {
        List<Row> request = new ArrayList<>();
        long bytes = 0;
        for (Row row : rows) {
            bytes += 64 + 3L * row.key().length() + 14L * row.size();
            if (bytes > 512 * 1024 && !request.isEmpty()) {
                break;
            }
            request.add(row);
        }
        return request;
    }
}
