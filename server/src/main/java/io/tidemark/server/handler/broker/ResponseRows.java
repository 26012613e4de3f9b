package io.tidemark.server.handler.broker;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.BrokerRowsBody;
import io.tidemark.table.BrokerRows;

/** Encodes rows that were read from the table as the body of a response. */
final class ResponseRows {

    /** Upper bounds on the encoded size of a body without rows, of a row without its key, and of a position. */
    private static final int BODY_BYTES = 6;

    private static final int ROW_BYTES = 10;
    private static final int POSITION_BYTES = 13;

    private ResponseRows() {}

    /** Returns an upper bound on the encoded size of a row. */
    static long bytesMax(String topicAtGroup, int positions) {
        return ROW_BYTES + topicAtGroup.length() + (long) POSITION_BYTES * positions;
    }

    /** Encodes the result of a watch, in which deleted and cloned rows are marked as {@code replace}. */
    static byte[] changes(BrokerRows rows) {
        return encode(rows, true, Long.MAX_VALUE);
    }

    /** Encodes as {@link #changes} does, but leaves out each row that might make the body exceed a size. */
    static byte[] changesWithin(BrokerRows rows, int bodyBytesMax) {
        return encode(rows, true, bodyBytesMax);
    }

    /** Encodes rows as a listing does, without the {@code replace} flag. */
    static byte[] listing(BrokerRows rows) {
        return encode(rows, false, Long.MAX_VALUE);
    }

    private static byte[] encode(BrokerRows rows, boolean withReplace, long bodyBytesMax) {
        long bytesLeft = bodyBytesMax - BODY_BYTES;
        BrokerRowsBody.Builder body = BrokerRowsBody.builder(rows.rows(), rows.positions());
        for (int row = 0; row < rows.rows(); row++) {
            String key = RowKey.topicAtGroup(rows.key(row));
            long bytes = bytesMax(key, rows.end(row) - rows.start(row));
            if (bytes > bytesLeft) {
                continue;
            }
            bytesLeft -= bytes;
            body.row(key, withReplace && rows.replaces(row));
            for (int at = rows.start(row); at < rows.end(row); at++) {
                body.position(rows.queueId(at), rows.offset(at), rows.held(at));
            }
        }
        return body.build().encode();
    }
}
