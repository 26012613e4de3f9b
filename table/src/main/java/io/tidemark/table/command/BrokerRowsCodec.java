package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.BrokerRows;

/**
 * {@link BrokerRows} as a part of a command's body.
 *
 * <pre>
 * brokerLength, broker       ASCII; 0: the default broker
 * rows                       may be 0
 * positions                  the total over all rows
 * for each row:
 *   keyLength, key           ASCII: topic@group
 *   replace                  0 or 1
 *   rowPositions             may be 0
 *   for each position, in ascending order of the queue ids:
 *     queueIdStep            first position: queueId; later positions: queueId - previous queueId - 1
 *     offset
 * </pre>
 */
final class BrokerRowsCodec {
    /*
     *     brokerLength, broker
     *     rows                         may be 0
     *     positions                    total over all rows
     *     for each row:
     *       keyLength, key             topic@group, without the broker
     *       replace                    0 or 1
     *       rowPositions               may be 0
     *       queueIdStep, offset        for each position, as in CommitOffsets
     */

    /** Minimum size of a position: one byte each for {@code queueIdStep} and {@code offset}. */
    private static final int POSITION_BYTES_MIN = 2;

    /** Minimum size of a row: {@code keyLength}, a three-byte key, {@code replace} and {@code rowPositions}. */
    private static final int ROW_BYTES_MIN = 1 + 3 + 1 + 1;

    private BrokerRowsCodec() {}

    static void write(BrokerRows rows, ByteWriter body) {
        body.text(rows.broker());
        body.varint(rows.rows());
        body.varint(rows.positions());
        for (int r = 0; r < rows.rows(); r++) {
            body.text(rows.key(r).substring(0, keyLength(rows, r)));
            body.varint(rows.replaces(r) ? 1 : 0);
            body.varint(rows.end(r) - rows.start(r));
            int nextId = 0;
            for (int at = rows.start(r); at < rows.end(r); at++) {
                body.varint(rows.queueId(at) - nextId);
                body.varint(rows.offset(at));
                nextId = rows.queueId(at) + 1;
            }
        }
    }

    /** Returns the length of a row's key without the broker's name. */
    private static int keyLength(BrokerRows rows, int r) {
        return rows.key(r).length()
                - (rows.broker().isEmpty() ? 0 : rows.broker().length() + 1);
    }

    /** Checks each count against the remaining bytes before allocating, so a corrupt count cannot exhaust the heap. */
    static BrokerRows read(EntryReader body) {
        String broker = body.readBroker();
        int rowCount = body.readVarint("rows", 0, body.remaining() / ROW_BYTES_MIN);
        int positions = body.readVarint("positions", 0, body.remaining() / POSITION_BYTES_MIN);
        BrokerRows.Builder rows = new BrokerRows.Builder(broker, rowCount, positions);
        for (int r = 0; r < rowCount; r++) {
            String key = body.readAscii("keyLength", 1, RowKey.LENGTH_MAX);
            rows.row(key, body.readVarint("replace", 0, 1) == 1);
            int nextId = 0;
            for (int left = body.readVarint("rowPositions", 0, positions - rows.positions()); left > 0; left--) {
                int queueId = nextId + body.readVarint("queueIdStep", 0, PositionKey.QUEUE_ID_MAX - nextId);
                rows.put(queueId, body.readVarint());
                nextId = queueId + 1;
            }
        }
        if (rows.positions() < positions) {
            throw new IllegalArgumentException("positions=%s, expected %s".formatted(rows.positions(), positions));
        }
        return rows.build();
    }
}
