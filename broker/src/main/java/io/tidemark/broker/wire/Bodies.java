package io.tidemark.broker.wire;

import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;

/** The codec of the rows and rejections bodies. Core's {@code BrokerRowsBody} and {@code RejectionsBody} have their layouts. */
final class Bodies {
    private static final int VERSION = 1;
    private static final int REPLACE = 1;
    private static final int HELD = 1;

    /** Smallest size of a row, a position and a rejection, each of which has three parts. */
    private static final int ITEM_BYTES_MIN = 3;

    private Bodies() {}

    static byte[] encodeRows(List<Row> rows) {
        FrameWriter out = new FrameWriter().varint(VERSION).varint(rows.size());
        for (Row row : rows) {
            out.text(row.key()).varint(row.replace() ? REPLACE : 0).varint(row.size());
            for (int i = 0; i < row.size(); i++) {
                out.varint(row.queueId(i)).varint(row.offset(i)).varint(0); // only responses mark held positions
            }
        }
        return out.toBytes();
    }

    static List<Row> decodeRows(FrameReader in) throws ProtocolException {
        List<Row> rows = new ArrayList<>();
        for (int count = start(in); count > 0; count--) {
            rows.add(decodeRow(in));
        }
        in.requireEnd();
        return rows;
    }

    private static Row decodeRow(FrameReader in) throws ProtocolException {
        String key = in.text(in.count(1));
        boolean replace = (in.fixed(1) & REPLACE) != 0;
        int size = in.count(ITEM_BYTES_MIN);
        int[] queueIds = new int[size];
        long[] offsets = new long[size];
        boolean[] held = new boolean[size];
        for (int i = 0; i < size; i++) {
            queueIds[i] = (int) in.varint(Integer.MAX_VALUE);
            offsets[i] = in.varint(Long.MAX_VALUE);
            held[i] = (in.fixed(1) & HELD) != 0;
            if (i > 0 && queueIds[i] <= queueIds[i - 1]) {
                throw FrameReader.malformed("the queue ids of a row do not ascend");
            }
        }
        return new Row(key, replace, queueIds, offsets, held);
    }

    /** @param sent the request's rows, which the rejections refer to by index */
    static List<RejectedOffset> decodeRejections(FrameReader in, List<Row> sent) throws ProtocolException {
        List<RejectedOffset> rejections = new ArrayList<>();
        String reason = "";
        for (int count = start(in); count > 0; count--) {
            Row row = sent.get((int) in.varint(sent.size() - 1));
            int queueId = (int) (in.varint(Integer.MAX_VALUE + 1L) - 1);
            String own = in.text(in.count(1));
            reason = own.isEmpty() ? reason : own;
            rejections.add(new RejectedOffset(row.key(), queueId, reason));
        }
        in.requireEnd();
        return rejections;
    }

    /** Checks the version and returns the number of items. */
    private static int start(FrameReader in) throws ProtocolException {
        int version = in.fixed(1);
        if (version != VERSION) {
            throw FrameReader.malformed("the body has version " + version + ", expected " + VERSION);
        }
        return in.count(ITEM_BYTES_MIN);
    }
}
