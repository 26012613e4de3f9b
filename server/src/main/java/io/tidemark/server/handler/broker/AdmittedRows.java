package io.tidemark.server.handler.broker;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.BrokerRowsBody;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.RejectionsBody;
import io.tidemark.core.protocol.RejectionsBody.Rejection;
import io.tidemark.server.request.Excess;
import io.tidemark.table.BrokerRows;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Separates the rows of a broker's write into those that can be stored and the rejections. Not thread-safe. */
final class AdmittedRows {

    private static final String QUEUE_ID_TOO_HIGH = "queueId is above " + PositionKey.QUEUE_ID_MAX;
    private static final String OFFSET_NEGATIVE = "offset is negative";

    private final List<Rejection> rejections = new ArrayList<>();

    /** The indexes in the request of the rows that were left out. */
    private final BitSet invalidRows = new BitSet();

    private BrokerRows rows;

    /**
     * Leaves out the rows and positions that are invalid.
     *
     * @throws InvalidFieldException if a row is repeated
     */
    AdmittedRows(String broker, BrokerRowsBody body) {
        BrokerRows.Builder valid = new BrokerRows.Builder(broker, body.rowCount(), body.positionCount());
        Set<String> keys = new HashSet<>(2 * body.rowCount());
        for (int row = 0; row < body.rowCount(); row++) {
            try {
                valid.row(body.key(row), body.replace(row));
            } catch (InvalidPositionException e) {
                invalidRows.set(row);
                rejections.add(new Rejection(row, RejectionsBody.WHOLE_ROW, String.valueOf(e.getMessage())));
                continue;
            }
            if (!keys.add(body.key(row))) {
                throw new InvalidFieldException(
                        FieldName.BODY, "body: row " + row + " repeats " + body.key(row) + ", expected each row once");
            }
            addPositions(body, row, valid);
        }
        rows = valid.build();
    }

    private void addPositions(BrokerRowsBody body, int row, BrokerRows.Builder valid) {
        for (int at = body.start(row); at < body.end(row); at++) {
            int queueId = body.queueId(at);
            if (queueId > PositionKey.QUEUE_ID_MAX) {
                rejections.add(new Rejection(row, queueId, QUEUE_ID_TOO_HIGH));
            } else if (body.offset(at) < 0) {
                rejections.add(new Rejection(row, queueId, OFFSET_NEGATIVE));
            } else {
                valid.put(queueId, body.offset(at));
            }
        }
    }

    /** Leaves out the positions of {@link #rows} that exceed a limit. */
    void leaveOut(Excess excess) {
        if (excess.isEmpty()) {
            return;
        }
        int requestRow = -1;
        for (int row = 0; row < rows.rows(); row++) {
            requestRow = invalidRows.nextClearBit(requestRow + 1);
            for (int at = rows.start(row); at < rows.end(row); at++) {
                if (excess.positions().get(at)) {
                    rejections.add(new Rejection(requestRow, rows.queueId(at), excess.reason()));
                }
            }
        }
        rows = rows.without(excess.positions());
    }

    BrokerRows rows() {
        return rows;
    }

    RejectionsBody rejections() {
        return new RejectionsBody(rejections);
    }
}
