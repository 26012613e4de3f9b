package io.tidemark.table.snapshot;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.TableSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A single-pass parser for the snapshot layout described on {@link OffsetSnapshotWriter}. It rejects unknown members,
 * because they may contain table data.
 */
final class SnapshotText {

    /** The length of a usual row in the file: 8 queues take less, and 16 take more. */
    private static final int ROW_BYTES = 200;

    private final OffsetJsonReader json;
    private final OffsetTable.Builder positions = new OffsetTable.Builder();

    /** Scalar members by dotted path, such as {@code tidemark.index}. */
    private final Map<String, Long> numbers = new HashMap<>();

    private final Map<String, String> texts = new HashMap<>();

    /** The keys of the rows read so far, in the order of the file. */
    private final List<String> rows = new ArrayList<>();

    private boolean hasHeld;

    SnapshotText(OffsetJsonReader json) {
        this.json = json;
    }

    /** Sizes the table for a file of this length. */
    SnapshotText expectBytes(long fileBytes) {
        positions.expectRows((int) Math.min(fileBytes / ROW_BYTES, Integer.MAX_VALUE));
        return this;
    }

    /** Reads only the format number, skipping everything else. Returns empty if there is none. */
    static OptionalLong format(OffsetJsonReader json) throws IOException {
        OptionalLong[] found = {OptionalLong.empty()};
        json.readRoot(() -> {
            for (String name = json.nextMember(); name != null; name = json.nextMember()) {
                if (name.equals("tidemark") && json.isObject()) {
                    found[0] = formatMember(json);
                } else {
                    json.skip();
                }
            }
        });
        return found[0];
    }

    private static OptionalLong formatMember(OffsetJsonReader json) throws IOException {
        OptionalLong format = OptionalLong.empty();
        for (String name = json.nextMember(); name != null; name = json.nextMember()) {
            if (name.equals("format") && json.isLong()) {
                format = OptionalLong.of(json.longValue());
            } else {
                json.skip();
            }
        }
        return format;
    }

    LoadedSnapshot read() throws IOException {
        json.readRoot(this::readMembers);
        long format = number("tidemark.format");
        positions.raiseFormatLevel(SnapshotFormat.formatLevel(format));
        OffsetTable table = positions.build(
                number("tidemark.index"),
                number("tidemark.term"),
                number("tidemark.time"),
                number("dataVersion.counter"));
        requireEqual(
                "tidemark.format", format, SnapshotFormat.of(table.summary().formatLevel(), hasHeld));
        requireEqual("dataVersion.timestamp", number("dataVersion.timestamp"), number("tidemark.time"));
        requireEqual("dataVersion.stateVersion", number("dataVersion.stateVersion"), 0);
        if (hasHeld && table.held() == 0) {
            throw json.rejected("tidemark.held is empty");
        }
        TableSummary summary = table.summary();
        requireEqual("tidemark.positions", number("tidemark.positions"), summary.positions());
        String hash = HexFormat.of().toHexDigits(summary.hash());
        if (!text("tidemark.tableHash").equals(hash)) {
            throw json.rejected("tidemark.tableHash=" + text("tidemark.tableHash")
                    + ", but the positions in the file have " + hash);
        }
        return new LoadedSnapshot(
                table, new SnapshotOrigin(text("tidemark.clusterId"), text("tidemark.nodeId")), summary);
    }

    private void readMembers() throws IOException {
        for (String name = json.nextMember(); name != null; name = json.nextMember()) {
            switch (name) {
                case "dataVersion" -> readDataVersion();
                case "offsetTable" -> readTable("");
                case "tidemark" -> readTidemark();
                case "crc32c" -> json.text(name);
                default -> throw json.rejected("unknown member " + OffsetJsonReader.abbreviate(name));
            }
        }
    }

    private void readDataVersion() throws IOException {
        json.startObject("dataVersion");
        for (String name = json.nextMember(); name != null; name = json.nextMember()) {
            switch (name) {
                case "counter", "stateVersion", "timestamp" -> readNumber("dataVersion." + name);
                default -> throw json.rejected("unknown member dataVersion." + OffsetJsonReader.abbreviate(name));
            }
        }
    }

    private void readTidemark() throws IOException {
        json.startObject("tidemark");
        for (String name = json.nextMember(); name != null; name = json.nextMember()) {
            String path = "tidemark." + name;
            switch (name) {
                case "format", "index", "term", "time", "positions" -> readNumber(path);
                case "clusterId", "nodeId", "tableHash" -> requireNew(path, texts.put(path, json.text(path)));
                case "brokers" -> readBrokers();
                case "held" -> readHeld();
                case "claims" -> ClaimsText.read(json, positions);
                case "moved" -> MovedText.read(json, rows, number("tidemark.time"), positions);
                case "bookmarks" -> BookmarksText.read(json, positions);
                case "groupClaims" -> GroupClaimsText.read(json, positions);
                default -> throw json.rejected("unknown member " + OffsetJsonReader.abbreviate(path));
            }
        }
    }

    private void readBrokers() throws IOException {
        json.startObject("tidemark.brokers");
        for (String broker = json.nextMember(); broker != null; broker = json.nextMember()) {
            if (broker.isEmpty()) {
                throw json.rejected("a broker's name is empty");
            }
            readTable(broker);
        }
    }

    /** Reads the held positions, each of which must repeat a position from an earlier table. */
    private void readHeld() throws IOException {
        if (hasHeld) {
            throw json.rejected("tidemark.held appears twice");
        }
        hasHeld = true;
        json.startObject("tidemark.held");
        for (String row = json.nextMember(); row != null; row = json.nextMember()) {
            String key = row;
            readRow(json, key, (queueId, offset) -> {
                if (!positions.hold(key, queueId, offset)) {
                    throw json.rejected("tidemark.held has queue " + queueId + " of " + OffsetJsonReader.abbreviate(key)
                            + " at " + offset + ", which matches no position or is listed twice");
                }
            });
        }
    }

    /** @param broker its name, or "" for the default one */
    private void readTable(String broker) throws IOException {
        json.startObject(tableName(broker));
        SnapshotLines lines = json.followingLines();
        if (lines != null) {
            lines.readRows(broker, positions, rows);
        }
        for (String name = json.nextMember(); name != null; name = json.nextMember()) {
            String row = row(name, broker);
            rows.add(row);
            readRow(json, row, (queueId, offset) -> positions.put(row, queueId, offset));
        }
    }

    /** Reads the current value as the positions of a row. */
    static void readRow(OffsetJsonReader json, String row, PositionReader reader) throws IOException {
        json.startObject(row);
        for (String name = json.nextMember(); name != null; name = json.nextMember()) {
            int queueId = QueueId.parse(name);
            if (queueId == QueueId.NONE) {
                throw json.rejected(row + " has the queue id '" + OffsetJsonReader.abbreviate(name)
                        + "', expected 0 to " + PositionKey.QUEUE_ID_MAX);
            }
            reader.position(queueId, json.number("the offset"));
        }
    }

    private String row(String topicAtGroup, String broker) throws SnapshotFormatException {
        String row = broker.isEmpty() ? topicAtGroup : topicAtGroup + '@' + broker;
        try {
            if (RowKey.broker(RowKey.requireValid(row)).equals(broker)) {
                return row;
            }
        } catch (InvalidPositionException e) {
            throw badRow(topicAtGroup, broker, e.getMessage());
        }
        throw badRow(topicAtGroup, broker, "expected topic@group");
    }

    private SnapshotFormatException badRow(String topicAtGroup, String broker, @Nullable String problem) {
        return json.rejected("a row of " + tableName(broker) + " has the name '"
                + OffsetJsonReader.abbreviate(topicAtGroup) + "': " + problem);
    }

    private static String tableName(String broker) {
        return broker.isEmpty() ? "offsetTable" : "tidemark.brokers." + OffsetJsonReader.abbreviate(broker);
    }

    private void readNumber(String path) throws IOException {
        requireNew(path, numbers.put(path, json.number(path)));
    }

    private void requireNew(String path, @Nullable Object before) throws SnapshotFormatException {
        if (before != null) {
            throw json.rejected(path + " appears twice");
        }
    }

    private void requireEqual(String path, long value, long expected) throws SnapshotFormatException {
        if (value != expected) {
            throw json.rejected(path + '=' + value + ", expected " + expected);
        }
    }

    private long number(String path) throws SnapshotFormatException {
        Long value = numbers.get(path);
        if (value == null) {
            throw json.rejected(path + " is missing");
        }
        return value;
    }

    private String text(String path) throws SnapshotFormatException {
        String value = texts.get(path);
        if (value == null) {
            throw json.rejected(path + " is missing");
        }
        return value;
    }

    /** Receives the positions of a row. */
    @FunctionalInterface
    interface PositionReader {
        void position(int queueId, long offset) throws IOException;
    }
}
