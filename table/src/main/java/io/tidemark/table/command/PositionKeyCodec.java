package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;

/**
 * The keys of a list of positions, as a part of a command's body. An instance handles one list from start to end,
 * because it omits a row key that equals the previous one.
 *
 * <pre>
 * keyLength, key             ASCII; 0: the row of the previous position, which must not be spelled out again
 * queueId
 * </pre>
 */
final class PositionKeyCodec {

    private String row = "";

    void write(PositionKey key, ByteWriter body) {
        body.text(next(key));
        body.varint(key.queueId());
    }

    /** Returns the row key to encode. */
    private String next(PositionKey key) {
        boolean same = key.row().equals(row);
        row = key.row();
        return same ? "" : row;
    }

    PositionKey read(EntryReader body) {
        String key = body.readAscii("keyLength", row.isEmpty() ? 1 : 0, RowKey.LENGTH_MAX);
        if (key.equals(row)) {
            throw new IllegalArgumentException("key=" + row + " twice in a row");
        }
        if (!key.isEmpty()) {
            row = RowKey.requireValid(key);
        }
        return new PositionKey(row, body.readVarint("queueId", 0, PositionKey.QUEUE_ID_MAX));
    }
}
