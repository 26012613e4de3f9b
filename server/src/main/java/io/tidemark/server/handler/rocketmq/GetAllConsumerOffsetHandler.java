package io.tidemark.server.handler.rocketmq;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableScan;
import io.tidemark.server.scan.TableScans;
import io.tidemark.table.OffsetRow;
import io.tidemark.table.snapshot.OffsetSnapshotWriter;
import io.tidemark.table.snapshot.OffsetTableTooLargeException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/**
 * Handles request 43, which a RocketMQ slave sends: returns the default broker's whole table in one frame. If the table
 * does not fit, the request is rejected; the table is never truncated.
 */
public final class GetAllConsumerOffsetHandler implements RequestHandler {

    private final TableScans scans;

    public GetAllConsumerOffsetHandler(TableScans scans) {
        this.scans = scans;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        scans.submit(exchange, Consistency.from(request.extFields()), new WholeTable());
    }

    /** Checks that the default broker has a row, then writes its table. */
    private static final class WholeTable implements TableScan {

        private boolean hasDefaultRow;

        @Override
        public void row(String row, OffsetRow offsets) {
            hasDefaultRow |= RowKey.isOfBroker(row, "");
        }

        @Override
        public void respond(ScanResponder responder) throws IOException {
            if (!hasDefaultRow) {
                // RocketMQ's exact remark and code.
                responder.reject("No consumer offset in this broker");
                return;
            }
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            try {
                new OffsetSnapshotWriter().writeOffsetTable(responder.table(), body, responder.bodyBytesMax());
            } catch (OffsetTableTooLargeException e) {
                responder.reject("the table does not fit in one frame: positions="
                        + responder.table().summary().positions() + " bodyBytesMax=" + responder.bodyBytesMax()
                        + "; read consumerOffset.json, or query positions");
                return;
            }
            responder.succeed(body.toByteArray());
        }
    }
}
