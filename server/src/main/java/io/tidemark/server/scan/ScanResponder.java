package io.tidemark.server.scan;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.table.FrozenOffsets;

/**
 * Sends the response to a table scan. The response carries the revision at which the table was read.
 *
 * @param stale whether the read was stale instead of linearizable
 * @param bodyBytesMax the largest body that fits in a frame
 */
public record ScanResponder(RequestExchange exchange, FrozenOffsets table, boolean stale, int bodyBytesMax) {

    public long revision() {
        return table.summary().index();
    }

    /** Responds with SUCCESS and a body, or rejects the request if the body does not fit in a frame. */
    public void succeed(byte[] body) {
        succeed(AnswerHeader.read(revision(), stale).toFields(), body);
    }

    /** Responds with SUCCESS, these fields and a body, or rejects the request if the body does not fit in a frame. */
    public void succeed(ExtFields fields, byte[] body) {
        if (body.length > bodyBytesMax) {
            rejectTooLarge();
        } else {
            exchange.succeed(fields, body);
        }
    }

    /** Responds with "not found". After a stale read, the error says that other nodes may have the data. */
    public void missing(ErrorKind kind, String remark) {
        if (stale) {
            exchange.fail(
                    ErrorKind.STALE_NOT_FOUND,
                    remark + " (stale read on this node); other nodes may have it, retry with consistency=linearizable",
                    AnswerHeader.notFound(revision(), true));
        } else {
            exchange.fail(kind, remark, new AnswerHeader(revision(), false, kind));
        }
    }

    public void reject(String remark) {
        exchange.fail(ErrorKind.REFUSED, remark, new AnswerHeader(revision(), stale, ErrorKind.REFUSED));
    }

    public void rejectTooLarge() {
        reject("the response does not fit in one frame: bodyBytesMax=" + bodyBytesMax + "; narrow the request");
    }
}
