package io.tidemark.core.protocol;

import io.tidemark.core.codec.ByteWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * The body of a successful response to {@link RequestCode#WRITE_BROKER_OFFSETS} or
 * {@link RequestCode#ADVANCE_BROKER_OFFSETS}: the rows and positions that the node left out.
 *
 * <pre>
 * uint8   version = 1
 * varint  n                      number of rejections
 *   varint row                   each: index of the row in the request, from 0
 *   varint queueId + 1           0: the whole row
 *   varint n, byte[n]            the reason, UTF-8; empty if it is the same as the previous rejection's
 * </pre>
 */
public record RejectionsBody(List<Rejection> rejections) {
    /*
     * A position that cannot be stored does not fail the request. The node leaves it out, writes the rest and lists it here. The causes
     * are an invalid name, a queue id above 65,535, an offset of 2^63 or more, and a new position beyond the table's capacity or the
     * account's quota. Rejections are in no particular order. If the table fills up while the request is in flight, the whole request can
     * still get 4003 NO_SPACE.
     *
     *     uint8   version = 1
     *     varint  n                      number of rejections
     *       varint row                   each: index of the row in the request, from 0
     *       varint queueId + 1           0: the whole row
     *       varint n, byte[n]            the reason, UTF-8; empty if it is the same as the previous rejection's
     */

    /** The {@link Rejection#queueId} of a row that was left out as a whole. */
    public static final int WHOLE_ROW = -1;

    private static final int VERSION = 1;
    private static final int REJECTION_BYTES_MIN = 3;

    public RejectionsBody {
        rejections = List.copyOf(rejections);
    }

    /**
     * A row or position that was left out.
     *
     * @param row the index of the row in the request
     * @param queueId the position's queue id, or {@link #WHOLE_ROW}
     * @param reason one line, not empty
     */
    public record Rejection(int row, int queueId, String reason) {

        public Rejection {
            if (row < 0 || queueId < WHOLE_ROW || reason.isEmpty()) {
                throw BodyReader.corruption("row=" + row + " queueId=" + queueId + " reasonLength=" + reason.length()
                        + ", expected a row, a queue id or -1, and a reason");
            }
        }
    }

    /**
     * Decodes a body.
     *
     * @throws InvalidFieldException if the body is malformed
     */
    public static RejectionsBody decode(byte[] bytes) {
        BodyReader in = new BodyReader(bytes);
        in.version(VERSION);
        int count = in.count("rejections", REJECTION_BYTES_MIN);
        List<Rejection> rejections = new ArrayList<>(count);
        String reason = "";
        for (int i = 0; i < count; i++) {
            int row = in.index(FieldName.ROW, BrokerRowsBody.ROWS_MAX);
            long queueId = in.varint() - 1;
            if (queueId < WHOLE_ROW || queueId > Integer.MAX_VALUE) {
                throw BodyReader.corruption(
                        "queueId=" + Long.toUnsignedString(queueId) + ", expected at most " + Integer.MAX_VALUE);
            }
            String text = in.text();
            reason = text.isEmpty() ? reason : text;
            rejections.add(new Rejection(row, (int) queueId, reason));
        }
        in.end();
        return new RejectionsBody(rejections);
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter(2 * REJECTION_BYTES_MIN * rejections.size());
        out.u8(VERSION);
        out.varint(rejections.size());
        String previous = "";
        for (Rejection rejection : rejections) {
            out.varint(rejection.row());
            out.varint(rejection.queueId() + 1L);
            out.text(rejection.reason().equals(previous) ? "" : rejection.reason());
            previous = rejection.reason();
        }
        return out.take();
    }
}
