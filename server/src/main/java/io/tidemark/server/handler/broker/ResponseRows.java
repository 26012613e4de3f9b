package io.tidemark.server.handler.broker;

import io.tidemark.core.offset.BrokerRows;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.BrokerRowsBody;

/** Encodes rows that were read from the table as the body of a response. */
final class ResponseRows {

    private ResponseRows() {}

    /** Encodes the result of a watch, in which deleted and cloned rows are marked as {@code replace}. */
    static byte[] changes(BrokerRows rows) {
        return encode(rows, true);
    }

    /** Encodes rows as a listing does, without the {@code replace} flag. */
    static byte[] listing(BrokerRows rows) {
        return encode(rows, false);
    }

    private static byte[] encode(BrokerRows rows, boolean withReplace) {
        BrokerRowsBody.Builder body = BrokerRowsBody.builder();
        for (int row = 0; row < rows.rows(); row++) {
            body.row(RowKey.topicAtGroup(rows.key(row)), withReplace && rows.replaces(row));
            for (int at = rows.start(row); at < rows.end(row); at++) {
                body.position(rows.queueId(at), rows.offset(at), rows.held(at));
            }
        }
        return body.build().encode();
    }
}
