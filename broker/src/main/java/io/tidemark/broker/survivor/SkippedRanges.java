package io.tidemark.broker.survivor;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the offsets that groups have skipped, for the notes in docs/internals/verdict-protocol.md. Not thread-safe. */
final class SkippedRanges {
    static final String KIND = "skipped";

    /** Bounds the memory, and the writes to Tidemark. The count of skips still has the ranges that are dropped. */
    private static final int RANGES_MAX = 1_000;

    /** A node keeps 256 characters of a note and its kind, and lists it under the group even if it cuts that name off. */
    private static final int BEFORE_GROUP_LENGTH_MAX = 240;

    /** The ranges of each group and topic. */
    private final Map<List<String>, Row> rows = new LinkedHashMap<>();

    private int size;

    private static final class Row {
        final List<String> ranges = new ArrayList<>();
        long storedMillis = Long.MAX_VALUE;
        boolean isBroadcasting;
    }

    /**
     * Adds the offsets from {@code first} to {@code last}, both included.
     *
     * @param storedMillis when the broker stored the first message, or -1
     */
    void add(GroupQueue position, long first, long last, long storedMillis, boolean isBroadcasting) {
        String range = position.queueId + ":" + first + "-" + last;
        if (size == RANGES_MAX
                || (head(position.topic, storedMillis, isBroadcasting) + range).length() > BEFORE_GROUP_LENGTH_MAX) {
            return;
        }
        size++;
        Row row = rows.computeIfAbsent(Arrays.asList(position.group, position.topic), key -> new Row());
        row.ranges.add(range);
        row.storedMillis = Math.min(row.storedMillis, Math.max(0, storedMillis));
        row.isBroadcasting |= isBroadcasting;
    }

    /** Removes all ranges, and returns them as the texts of notes. */
    List<String> takeNotes() {
        List<String> notes = new ArrayList<>();
        rows.forEach((names, row) -> {
            String head = head(names.get(1), row.storedMillis, row.isBroadcasting);
            String tail = " group=" + names.get(0) + ")";
            String queues = "";
            for (String range : row.ranges) {
                if (!queues.isEmpty() && (head + queues + "," + range).length() > BEFORE_GROUP_LENGTH_MAX) {
                    notes.add(head + queues + tail);
                    queues = "";
                }
                queues = queues.isEmpty() ? range : queues + "," + range;
            }
            notes.add(head + queues + tail);
        });
        rows.clear();
        size = 0;
        return notes;
    }

    private static String head(String topic, long storedMillis, boolean isBroadcasting) {
        return "the group never received these messages (topic=" + topic + " stored=" + storedMillis
                + (isBroadcasting ? " broadcasting=true" : "") + " queues=";
    }
}
