package io.tidemark.table.snapshot;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.OffsetTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A single-pass parser for a RocketMQ broker's offset file. */
final class RocketMqText {

    /** Ends the rows of a 5.x broker's {@code BroadcastOffsetManager}. A broker's file never names a broker in a row. */
    private static final String BROADCAST_SUFFIX = "@broadcast";

    /** Begins the groups of the broker's own services, and of the plug-in's mark. */
    private static final String SYSTEM_GROUP = "@CID_RMQ_SYS_";

    /** The queue ids of the consumer plug-in's baselines, which are no positions. */
    private static final Pattern BASELINE = Pattern.compile("10000[0-9]{5}");

    /** The other files in a broker's config directory, by the member that identifies each. */
    private static final Map<String, String> OTHER_FILES = Map.of(
            "topicConfigTable", "topics.json",
            "subscriptionGroupTable", "subscriptionGroup.json",
            "filterDataByTopic", "consumerFilter.json");

    private final OffsetJsonReader json;
    private final BrokerOnlyRows broadcast = new BrokerOnlyRows("broadcast");
    private final BrokerOnlyRows lmq = new BrokerOnlyRows("LMQ");
    private final BrokerOnlyRows internal = new BrokerOnlyRows("internal");
    private final RefusedEntries rejected = new RefusedEntries();
    private final List<Long> exportChecks = new ArrayList<>();
    private boolean tableFound;

    /** The file that a member suggests. It counts only if the file has no valid row. */
    private @Nullable String otherFile;

    /** Rows by topic@group. A repeated row replaces the earlier one, as in RocketMQ. */
    private final Map<String, ImportedRow> rows = new LinkedHashMap<>();

    RocketMqText(OffsetJsonReader json) {
        this.json = json;
    }

    RocketMqOffsets read() throws IOException {
        json.readRoot(this::readMembers);
        if (otherFile != null && rows.isEmpty()) {
            throw json.otherFile(otherFile);
        }
        if (!tableFound) {
            throw json.rejected("it has no member offsetTable");
        }
        OffsetTable.Builder table = new OffsetTable.Builder();
        rows.forEach((key, row) -> {
            for (int i = 0; i < row.size(); i++) {
                table.put(key, row.queueId(i), row.offset(i));
            }
        });
        List<String> notes = Stream.of(broadcast, lmq, internal)
                .flatMap(kind -> kind.note().stream())
                .toList();
        return new RocketMqOffsets(table.build(0, 0, 0, 0), rejected, notes, exportChecks);
    }

    private void readMembers() throws IOException {
        for (String name = json.nextMember(); name != null; name = json.nextMember()) {
            switch (name) {
                case "offsetTable" -> readTable();
                case "lmqOffsetTable" -> readLmqTable();
                case RocketMqOffsets.EXPORT_CHECKS -> readExportChecks();
                case "tidemark" -> throw json.rejected("it was written by Tidemark, not by RocketMQ");
                default -> {
                    otherFile = OTHER_FILES.getOrDefault(name, otherFile);
                    json.skip();
                }
            }
        }
    }

    private void readExportChecks() throws IOException {
        json.startArray(RocketMqOffsets.EXPORT_CHECKS);
        while (json.nextElement()) {
            exportChecks.add(json.number("an element of " + RocketMqOffsets.EXPORT_CHECKS));
        }
    }

    private void readTable() throws IOException {
        json.startObject("offsetTable");
        tableFound = true;
        rows.clear();
        for (String name = json.nextMember(); name != null; name = json.nextMember()) {
            if (isBroadcast(name) || name.contains(SYSTEM_GROUP)) {
                (isBroadcast(name) ? broadcast : internal).add(name);
                json.skip();
                continue;
            }
            if (json.isLong() && QueueId.parse(name) != QueueId.NONE) {
                otherFile = "delayOffset.json"; // its offsetTable maps delay levels to offsets
            }
            String problem = problemOfRow(name);
            if (problem == null) {
                rows.put(name, readRow(name));
            } else {
                reject(name, problem);
                json.skip();
            }
        }
    }

    /** Matches {@code topic@group@broadcast}, but not the ordinary row of a group called "broadcast". */
    private static boolean isBroadcast(String row) {
        return row.endsWith(BROADCAST_SUFFIX)
                && row.chars().filter(c -> c == '@').count() == 2;
    }

    private void readLmqTable() throws IOException {
        json.startObject("lmqOffsetTable");
        for (String name = json.nextMember(); name != null; name = json.nextMember()) {
            lmq.add(name);
            json.skip();
        }
    }

    private @Nullable String problemOfRow(String name) throws IOException {
        try {
            if (!RowKey.broker(RowKey.requireValid(name)).isEmpty()) {
                return "its name has more than one '@'";
            }
        } catch (InvalidPositionException e) {
            return e.getMessage();
        }
        return json.isObject() ? null : "its value is " + json.describe() + ", expected an object";
    }

    private ImportedRow readRow(String row) throws IOException {
        SortedMap<Integer, Long> offsets = new TreeMap<>();
        for (String name = json.nextMember(); name != null; name = json.nextMember()) {
            int queueId = QueueId.parse(name);
            if (queueId == QueueId.NONE && BASELINE.matcher(name).matches()) {
                json.skip();
                continue;
            }
            if (queueId == QueueId.NONE) {
                reject(
                        row,
                        "queueId=" + OffsetJsonReader.abbreviate(name) + ", expected 0 to " + PositionKey.QUEUE_ID_MAX);
            } else if (!json.isLong()) {
                reject(
                        row,
                        "queueId=" + queueId + " offset=" + json.describe() + ", expected a whole number up to "
                                + Long.MAX_VALUE + ", without quotes or a decimal point");
            } else if (json.longValue() < 0) {
                reject(row, "queueId=" + queueId + " offset=" + json.describe() + ", expected 0 to " + Long.MAX_VALUE);
            } else {
                offsets.put(queueId, json.longValue());
                continue;
            }
            json.skip();
        }
        return ImportedRow.of(row, offsets);
    }

    private void reject(String row, String reason) {
        rejected.reject(OffsetJsonReader.abbreviate(row), reason);
    }
}
