package io.tidemark.bench.micro;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.OffsetTable;
import java.util.Arrays;

/** A number of positions in rows of eight queues each, numbered from 0. */
final class PositionSet {

    private static final int QUEUES = 8;
    private static final int GROUPS_OF_TOPIC = 50;
    private static final long OFFSET_FIRST = 1_000_000_000L;
    static final long TIME_MILLIS = 1_700_000_000_000L;

    private final int positions;
    private final String[] topics;
    private final String[] groups = new String[GROUPS_OF_TOPIC];
    private final String[] rows;

    PositionSet(int positions) {
        this.positions = positions;
        rows = new String[(positions + QUEUES - 1) / QUEUES];
        topics = new String[(rows.length + GROUPS_OF_TOPIC - 1) / GROUPS_OF_TOPIC];
        Arrays.setAll(topics, topic -> "topic-%05d".formatted(topic));
        Arrays.setAll(groups, group -> "group-%03d".formatted(group));
        Arrays.setAll(rows, row -> RowKey.of("", topic(row * QUEUES), group(row * QUEUES)));
    }

    int size() {
        return positions;
    }

    String topic(int position) {
        return topics[position / QUEUES / GROUPS_OF_TOPIC];
    }

    String group(int position) {
        return groups[position / QUEUES % GROUPS_OF_TOPIC];
    }

    String row(int position) {
        return rows[position / QUEUES];
    }

    int queueId(int position) {
        return position % QUEUES;
    }

    long offset(int position) {
        return OFFSET_FIRST + position;
    }

    PositionKey[] keys() {
        PositionKey[] keys = new PositionKey[positions];
        for (int position = 0; position < positions; position++) {
            keys[position] = new PositionKey(row(position), queueId(position));
        }
        return keys;
    }

    /** Returns a table of all positions, at the newest format level and with moved times. */
    OffsetTable table() {
        OffsetTable.Builder builder = new OffsetTable.Builder();
        for (int position = 0; position < positions; position++) {
            builder.put(row(position), queueId(position), offset(position));
        }
        long[] moved = {TIME_MILLIS / 1_000};
        for (String row : rows) {
            builder.moved(row, moved);
        }
        return builder.build(1, 1, TIME_MILLIS, 1);
    }
}
