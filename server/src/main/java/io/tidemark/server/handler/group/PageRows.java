package io.tidemark.server.handler.group;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.GroupOffsetsBody;
import io.tidemark.table.OffsetRow;

/** Adds whole rows to a page of positions, and estimates their encoded size. */
final class PageRows {

    /** Upper bounds on the encoded size of a row without its names, and of a position. */
    private static final int ROW_BYTES = 50;

    private static final int POSITION_BYTES = 20;

    private PageRows() {}

    /** Returns an upper bound on the row's encoded size. */
    static long bytesMax(String row, OffsetRow offsets) {
        return ROW_BYTES + row.length() + (long) POSITION_BYTES * offsets.size();
    }

    static void add(GroupOffsetsBody.Builder body, String row, OffsetRow offsets) {
        String broker = RowKey.broker(row);
        String topic = RowKey.topic(row);
        String group = RowKey.group(row);
        for (int i = 0; i < offsets.size(); i++) {
            body.add(broker, topic, group, offsets.queueId(i), offsets.offset(i), offsets.held(i));
        }
        body.rowTimes(offsets.movedSeconds(), offsets.committedSeconds());
    }
}
