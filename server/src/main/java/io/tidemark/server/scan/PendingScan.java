package io.tidemark.server.scan;

import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.ResponseTooLargeException;
import io.tidemark.server.request.StoreFailures;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetRow;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A queued or running scan with its request. If the scan throws, the other scans of its batch are unaffected. */
final class PendingScan {

    private static final Logger LOG = LoggerFactory.getLogger(PendingScan.class);

    private final RequestExchange exchange;
    private final TableScan scan;

    /** Whether the scan threw and its request has failed. Accessed only by the scan thread. */
    private boolean broken;

    PendingScan(RequestExchange exchange, TableScan scan) {
        this.exchange = exchange;
        this.scan = scan;
    }

    boolean isLarge() {
        return scan.isLarge();
    }

    boolean looksAtEveryRow() {
        return scan.looksAtEveryRow();
    }

    void row(String row, OffsetRow offsets) {
        if (broken) {
            return;
        }
        try {
            scan.row(row, offsets);
        } catch (RuntimeException e) {
            broken = true;
            broke(e);
        }
    }

    void respond(FrozenOffsets table, boolean stale, int bodyBytesMax) {
        if (broken) {
            return;
        }
        ScanResponder responder = new ScanResponder(exchange, table, stale, bodyBytesMax);
        try {
            scan.respond(responder);
        } catch (ResponseTooLargeException e) {
            responder.rejectTooLarge();
        } catch (IOException | RuntimeException e) {
            broke(e);
        }
    }

    void failed(StoreFailure failure) {
        StoreFailures.respond(exchange, failure);
    }

    void broke(Exception cause) {
        LOG.error(
                "scan={} code={} failed",
                scan.getClass().getSimpleName(),
                exchange.request().code(),
                cause);
        exchange.fail(ErrorKind.INTERNAL, "internal error, see the node's log");
    }
}
