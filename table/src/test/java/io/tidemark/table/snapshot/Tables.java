package io.tidemark.table.snapshot;

import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.Claimant;
import io.tidemark.table.FrozenClaim;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.RowSelection;
import io.tidemark.table.StoredNotice;
import io.tidemark.table.TableHash;
import io.tidemark.table.TableSummary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Tables for tests, and what they hold. */
final class Tables {

    static final SnapshotOrigin ORIGIN = new SnapshotOrigin("7f0d0c1e-8d6c-4f5e-9a51-0c4f6a1b2d3e", "n2");

    static final List<Position> SMALL = List.of(
            position("", "TopicTest", "CG_order", 0, 250),
            position("", "TopicTest", "CG_order", 1, 251),
            position("", "TopicTest", "CG_order", 3, Long.MAX_VALUE),
            position("", "%RETRY%CG_order", "CG_order", 0, 0),
            position("", "SCHEDULE_TOPIC_XXXX", "CG-audit_1", 65_535, 123_456_789_012L),
            position("broker-b", "TopicTest", "CG_order", 0, 7),
            position("broker-a.eu", "TopicTest", "CG_order", 0, 8));

    private Tables() {}

    static Position position(String broker, String topic, String group, int queueId, long offset) {
        return new Position(PositionKey.of(broker, topic, group, queueId), offset);
    }

    /** The table after one command with these positions. */
    static OffsetTable table(List<Position> positions) {
        OffsetTable table = new OffsetTable();
        table.apply(
                42,
                3,
                1_795_348_409_833L,
                editor ->
                        positions.forEach(p -> editor.put(p.key().row(), p.key().queueId(), p.offset())));
        return table;
    }

    /** Returns the table of the golden file of format 4: two claims, with each kind of unseen change. */
    static OffsetTable withClaims() {
        long time = 1_795_348_409_833L;
        OffsetTable table = OffsetTable.empty(FormatLevel.CLAIMS);
        table.apply(10, 5, time, editor -> {
            editor.putClaim("", new Claimant(0, "10.0.0.6:10911", 8, true), time);
            editor.putClaim("broker-b", new Claimant(3, "10.0.0.7:10911", 9, false), time);
        });
        BrokerRows rows = new BrokerRows.Builder("broker-b")
                .row("TopicTest@CG_order", false)
                .put(0, 7)
                .build();
        table.apply(11, 5, time, editor -> editor.write(new BrokerWrite(10, 4, 10, 4_096, 77, 2, rows), time));
        table.apply(12, 5, time, editor -> editor.remove(new RowSelection("TopicTest", "", "broker-b")));
        table.apply(13, 5, time, editor -> {
            editor.put("TopicTest@CG_order@broker-b", 1, 8);
            editor.putHeld("TopicTest@CG_order", 0, 250);
        });
        return table;
    }

    /** Returns the table of the golden file of format 5: moved times, two bookmarks and two group claims. */
    static OffsetTable withBookmarks() {
        long time = 1_795_348_409_833L;
        OffsetTable table = new OffsetTable();
        table.apply(9, 5, time - 7_200_000, editor -> editor.put("TopicTest@CG_order", 3, 9));
        table.apply(10, 5, time - 7_200_000, editor -> editor.raiseFormatLevel(FormatLevel.HISTORY));
        table.apply(11, 5, time - 60_000, editor -> {
            editor.put("TopicTest@CG_order", 0, 240);
            editor.putHeld("TopicTest@CG_order", 1, 251);
            editor.put("TopicTest@CG_audit@broker-b", 0, 7);
            editor.put("TopicTest@CG_audit@broker-b", 1, 8);
        });
        table.apply(12, 5, time - 30_000, editor -> editor.putBookmark("all", "", "", ""));
        table.apply(13, 5, time - 20_000, editor -> editor.putBookmark("v2.1", "CG_order", "ops", "\"发布\" 🚀\n"));
        table.apply(14, 5, time, editor -> {
            editor.put("TopicTest@CG_order", 0, 250);
            editor.putGroupClaim("CG_order", "", "10.0.0.8@77", 5);
            editor.putGroupClaim("CG_order", "TopicTest@1", "10.0.0.9@78", 6);
            editor.advanceGroupClaim("CG_order", "", 3);
        });
        return table;
    }

    /** Returns the table of the golden file of format 6: claims with a lineage, a notice, both and neither. */
    static OffsetTable withLineages() {
        long time = 1_795_348_409_833L;
        OffsetTable table = OffsetTable.empty(FormatLevel.LINEAGE);
        table.apply(10, 5, time, editor -> {
            for (String broker : List.of("", "broker-b", "broker-c", "broker-d")) {
                editor.putClaim(broker, new Claimant(3, "10.0.0.7:10911", 9, false), time);
            }
        });
        table.apply(11, 5, time, editor -> {
            for (String broker : List.of("", "broker-b")) {
                BrokerRows rows = new BrokerRows.Builder(broker)
                        .row("TopicTest@CG_order", false)
                        .put(0, 7)
                        .build();
                editor.write(new BrokerWrite(10, 4, 10, 4_096, 77, 2, rows, "\"eu\" 4096:9ae0\\", false), time);
            }
        });
        table.apply(12, 5, time, editor -> {
            editor.putNotice("broker-b", new StoredNotice("other-log", "the store is \"empty\"; mount it", time - 1));
            editor.putNotice("broker-c", new StoredNotice("failed", "see broker.log", time));
            editor.put("TopicTest@CG_order@broker-b", 1, 8);
        });
        return table;
    }

    /** Up to a few thousand positions of several brokers: dense and sparse rows, all sizes of offsets. */
    static List<Position> random(SplittableRandom random) {
        List<Position> positions = new ArrayList<>();
        int brokers = random.nextInt(1, 9);
        int rows = random.nextInt(300);
        for (int row = 0; row < rows; row++) {
            int broker = random.nextInt(brokers);
            String name = broker == 0 ? "" : "broker-" + broker;
            String topic = "Topic_" + random.nextInt(50);
            boolean sparse = random.nextInt(4) == 0;
            int queues = random.nextInt(1, 17);
            for (int queue = 0; queue < queues; queue++) {
                long offset = random.nextInt(20) == 0 ? Long.MAX_VALUE : random.nextLong() >>> random.nextInt(1, 64);
                positions.add(position(name, topic, "CG-" + row, sparse ? random.nextInt(65_536) : queue, offset));
            }
        }
        return positions;
    }

    /** Rows by key, offsets by queue id. */
    static Map<String, Map<Integer, Long>> content(FrozenOffsets offsets) {
        Map<String, Map<Integer, Long>> content = new HashMap<>();
        offsets.forEachRow((row, positions) -> {
            Map<Integer, Long> queues = content.computeIfAbsent(row, key -> new TreeMap<>());
            for (int i = 0; i < positions.size(); i++) {
                queues.put(positions.queueId(i), positions.offset(i));
            }
        });
        return content;
    }

    /** The rows of the default broker. */
    static Map<String, Map<Integer, Long>> defaultContent(FrozenOffsets offsets) {
        Map<String, Map<Integer, Long>> content = content(offsets);
        content.keySet().removeIf(row -> !RowKey.broker(row).isEmpty());
        return content;
    }

    /** A view that hands out its rows in the order in which they are given, whatever a table would do. */
    static FrozenOffsets inOrder(TableSummary summary, ImportedRow... rows) {
        return new FrozenOffsets() {
            @Override
            public TableSummary summary() {
                return summary;
            }

            @Override
            public <E extends Exception> void forEachRow(RowVisitor<E> visitor) throws E {
                for (ImportedRow row : rows) {
                    visitor.row(row.key(), row);
                }
            }

            @Override
            public void forEachRowOfBrokerAfter(String broker, String after, RowTaker taker) {
                throw new UnsupportedOperationException("a snapshot takes every row");
            }

            @Override
            public List<FrozenClaim> claims() {
                return List.of();
            }

            @Override
            public void forEachRowAfter(String after, RowTaker taker) {
                throw new UnsupportedOperationException("a snapshot takes every row");
            }
        };
    }

    /** The summary of the table with just these rows. */
    static TableSummary summary(long index, long term, long timeMillis, long commands, ImportedRow... rows) {
        long hash = 0;
        for (ImportedRow row : rows) {
            for (int i = 0; i < row.size(); i++) {
                hash += TableHash.positionHash(
                        TableHash.rowHash(row.key()), row.queueId(i), row.offset(i), row.held(i));
            }
        }
        long positions = Arrays.stream(rows).mapToLong(ImportedRow::size).sum();
        return new TableSummary(index, term, timeMillis, commands, positions, hash);
    }
}
