package io.tidemark.broker.sync.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the offsets that groups have skipped, for the notes in the server's {@code TakeoverNote}. Not thread-safe. */
public final class SkippedRanges {
    public static final String KIND = "skipped";

    /** Bounds the memory, and the writes to Tidemark. The count of skips still has the ranges that are dropped. */
    private static final int RANGES_MAX = 1_000;

    /** A node keeps 256 characters of a note and its kind, and lists it under the group even if it cuts that name off. */
    private static final int BEFORE_GROUP_LENGTH_MAX = 240;

    private final String facts;

    /** The ranges of each group and topic. */
    private final Map<List<String>, List<String>> rows = new LinkedHashMap<>();

    private int size;

    /** @param facts the further facts of each note, each after a space */
    public SkippedRanges(String facts) {
        this.facts = facts;
    }

    /** Adds the offsets from {@code first} to {@code last}, both included. */
    public void add(String group, String topic, int queueId, long first, long last) {
        String range = queueId + ":" + first + "-" + last;
        if (size < RANGES_MAX && (head(topic) + range).length() <= BEFORE_GROUP_LENGTH_MAX) {
            size++;
            rows.computeIfAbsent(Arrays.asList(group, topic), key -> new ArrayList<>())
                    .add(range);
        }
    }

    /** Removes all ranges, and returns them as the texts of notes. */
    public List<String> takeNotes() {
        List<String> notes = new ArrayList<>();
        rows.forEach((names, ranges) -> {
            String head = head(names.get(1));
            String tail = " group=" + names.get(0) + ")";
            String queues = "";
            for (String range : ranges) {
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

    private String head(String topic) {
        return "the group never received these messages (topic=" + topic + facts + " queues=";
    }
}
