package io.tidemark.table.snapshot;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetRow;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Copies a RocketMQ broker's {@code consumerOffset.json} and merges Tidemark's positions into the copy. Everything else
 * is copied unchanged, including rows and members that Tidemark cannot store. An instance performs one merge.
 */
public final class RocketMqOffsetMerger {

    private static final JsonFactory JSON =
            JsonFactory.builder().disable(StreamWriteFeature.AUTO_CLOSE_TARGET).build();

    /** Decides which offset wins for a position that both Tidemark and the broker have. */
    public enum Precedence {
        /** Tidemark's offset wins: the group is known to commit there. */
        TIDEMARK,

        /**
         * The broker's offset wins, because Tidemark may have an old import of a group that stayed with the broker. Even
         * a greater offset is not safe: the group may have been rewound on the broker. A held position wins, because an
         * operator reset it and no consumer has read it yet.
         */
        BROKER
    }

    /**
     * The outcome of a merge.
     *
     * @param changed positions that were added to the broker's file or changed in it
     * @param changedGroups the groups of those positions
     * @param kept positions at which the broker's different offset was kept
     * @param keptGroups the groups of those positions
     */
    public record Result(long changed, SortedSet<String> changedGroups, long kept, SortedSet<String> keptGroups) {}

    private final Map<String, OffsetRow> rows = new HashMap<>();
    private final long timeMillis;
    private final Precedence precedence;

    private final SortedSet<String> changedGroups = new TreeSet<>();
    private final SortedSet<String> keptGroups = new TreeSet<>();
    private long changed;
    private long kept;

    private long brokerCounter;
    private long brokerStateVersion;

    /** @param offsets rows named {@code topic@group}; their time becomes the file's {@code dataVersion} */
    public RocketMqOffsetMerger(FrozenOffsets offsets, Precedence precedence) {
        offsets.<RuntimeException>forEachRow(rows::put);
        this.timeMillis = offsets.summary().timeMillis();
        this.precedence = precedence;
    }

    /**
     * Writes the merged file.
     *
     * @param out stays open; discard its content if this method throws
     * @throws SnapshotFormatException the broker's file is corrupt, or was not written by a broker
     */
    public Result merge(Path brokerFile, OutputStream out) throws IOException {
        new RocketMqOffsetLoader().load(brokerFile); // rejects the file before anything is written
        try (OffsetJsonReader in = OffsetJsonReader.lenient(brokerFile, "nothing was merged");
                JsonGenerator json = JSON.createGenerator(out, JsonEncoding.UTF8)) {
            json.useDefaultPrettyPrinter().writeStartObject();
            in.readRoot(() -> mergeMembers(in, json));
            writeDataVersion(json);
            json.writeEndObject();
            json.writeRaw('\n');
        }
        return new Result(changed, changedGroups, kept, keptGroups);
    }

    private void mergeMembers(OffsetJsonReader in, JsonGenerator json) throws IOException {
        for (String name = in.nextMember(); name != null; name = in.nextMember()) {
            switch (name) {
                case "offsetTable" -> mergeTable(in, json);
                case "dataVersion" -> readDataVersion(in);
                default -> in.copyMember(name, json);
            }
        }
    }

    private void mergeTable(OffsetJsonReader in, JsonGenerator json) throws IOException {
        SortedMap<String, OffsetRow> missing = new TreeMap<>(rows);
        json.writeObjectFieldStart("offsetTable");
        for (String name = in.nextMember(); name != null; name = in.nextMember()) {
            OffsetRow ours = rows.get(name);
            if (ours == null) {
                in.copyMember(name, json);
            } else if (in.isObject()) {
                missing.remove(name);
                mergeRow(name, byQueueId(ours), ours, in, json);
            } else {
                in.skip();
            }
        }
        for (Map.Entry<String, OffsetRow> row : missing.entrySet()) {
            json.writeObjectFieldStart(row.getKey());
            for (int i = 0; i < row.getValue().size(); i++) {
                writeChanged(row.getKey(), row.getValue(), i, json);
            }
            json.writeEndObject();
        }
        json.writeEndObject();
    }

    /** @param unwritten indexes into {@code ours} by queue id */
    private void mergeRow(
            String row, SortedMap<Integer, Integer> unwritten, OffsetRow ours, OffsetJsonReader in, JsonGenerator json)
            throws IOException {
        json.writeObjectFieldStart(row);
        for (String queue = in.nextMember(); queue != null; queue = in.nextMember()) {
            Integer i = unwritten.remove(QueueId.parse(queue));
            if (i == null || (in.isLong() && in.longValue() == ours.offset(i))) {
                in.copyMember(queue, json);
            } else if (precedence == Precedence.BROKER && !ours.held(i) && in.isLong()) {
                in.copyMember(queue, json);
                kept++;
                keptGroups.add(RowKey.group(row));
            } else {
                in.skip();
                writeChanged(row, ours, i, json);
            }
        }
        for (int i : unwritten.values()) {
            writeChanged(row, ours, i, json);
        }
        json.writeEndObject();
    }

    private static SortedMap<Integer, Integer> byQueueId(OffsetRow row) {
        SortedMap<Integer, Integer> indexes = new TreeMap<>();
        for (int i = 0; i < row.size(); i++) {
            indexes.put(row.queueId(i), i);
        }
        return indexes;
    }

    private void writeChanged(String row, OffsetRow ours, int i, JsonGenerator json) throws IOException {
        json.writeNumberField(Integer.toString(ours.queueId(i)), ours.offset(i));
        changed++;
        changedGroups.add(RowKey.group(row));
    }

    private void readDataVersion(OffsetJsonReader in) throws IOException {
        if (!in.isObject()) {
            in.skip();
            return;
        }
        for (String name = in.nextMember(); name != null; name = in.nextMember()) {
            if (name.equals("counter") && in.isLong()) {
                brokerCounter = in.longValue();
            } else if (name.equals("stateVersion") && in.isLong()) {
                brokerStateVersion = in.longValue();
            } else {
                in.skip();
            }
        }
    }

    /** A broker that stores offsets in RocksDB loads the file only if its counter is greater than the stored one. */
    private void writeDataVersion(JsonGenerator json) throws IOException {
        json.writeObjectFieldStart("dataVersion");
        json.writeNumberField("counter", Math.max(timeMillis, brokerCounter + 1));
        json.writeNumberField("stateVersion", brokerStateVersion);
        json.writeNumberField("timestamp", timeMillis);
        json.writeEndObject();
    }
}
