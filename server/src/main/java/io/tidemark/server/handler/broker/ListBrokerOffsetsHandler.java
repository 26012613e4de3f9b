package io.tidemark.server.handler.broker;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.BrokerRowsBody;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.ListBrokerRequestHeader;
import io.tidemark.core.protocol.PageResponseHeader;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.raft.OffsetStore;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.ReadResponder;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableScan;
import io.tidemark.server.scan.TableScans;
import io.tidemark.table.OffsetRow;
import java.util.concurrent.Semaphore;

/**
 * Handles {@code LIST_BROKER_OFFSETS}: returns one broker's positions in pages of whole rows, or a single row. All pages
 * of a listing together make one pass over the table.
 */
public final class ListBrokerOffsetsHandler implements RequestHandler {
    /*
     * LIST_BROKER_OFFSETS returns a page of whole rows of one broker, in the order of LIST_OFFSETS. after is the previous page's last row,
     * as topic@group. With row (topic@group), the response has only that row, or no rows. after and row cannot be combined.
     *
     * A page has at most 65,536 positions, and its rows never have the replace flag. Pages are large scans. Requests with row have their
     * own limit.
     */

    /** Maximum number of single-row reads in flight. Each can hold 65,536 positions until its response is written. */
    private static final int ROW_READS_MAX = 32;

    private final Semaphore rowPermits = new Semaphore(ROW_READS_MAX);
    private final OffsetStore store;
    private final BrokerNames brokers;
    private final TableScans scans;

    public ListBrokerOffsetsHandler(OffsetStore store, BrokerNames brokers, TableScans scans) {
        this.store = store;
        this.brokers = brokers;
        this.scans = scans;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        String broker = NameFields.requireBroker(request.extFields(), brokers);
        ListBrokerRequestHeader header = ListBrokerRequestHeader.from(request.extFields());
        if (header.row().isEmpty()) {
            String after =
                    header.after().isEmpty() ? "" : NameFields.requireRow(broker, header.after(), FieldName.AFTER);
            scans.submit(exchange, Consistency.LINEARIZABLE, new Page(broker, after, scans.bodyBytesMax()));
        } else if (header.after().isEmpty()) {
            readRow(NameFields.requireRow(broker, header.row(), FieldName.ROW), exchange);
        } else {
            throw InvalidFieldException.bad(FieldName.AFTER, header.after(), "either after or row, not both");
        }
    }

    private void readRow(String row, RequestExchange exchange) {
        if (!rowPermits.tryAcquire()) {
            exchange.fail(ErrorKind.BUSY, "the node is already serving " + ROW_READS_MAX + " row reads; try again");
            return;
        }
        exchange.whenWritten(rowPermits::release);
        store.readRow(
                row,
                new ReadResponder<>(
                        exchange,
                        (revision, rows) -> exchange.succeed(
                                new PageResponseHeader(revision, false, false).toFields(),
                                ResponseRows.listing(rows))));
    }

    /** Collects the broker's rows until the page is full. */
    private static final class Page implements TableScan {

        private final String broker;
        private final String after;
        private final long bytesMax;
        private final BrokerRowsBody.Builder body = BrokerRowsBody.builder();

        private long positions;
        private long bytes;

        /** Whether a row was left out because the page was full. */
        private boolean full;

        Page(String broker, String after, long bytesMax) {
            this.broker = broker;
            this.after = after;
            this.bytesMax = bytesMax;
        }

        @Override
        public boolean looksAtEveryRow() {
            return false;
        }

        @Override
        public void row(String row, OffsetRow offsets) {
            throw new IllegalStateException("a page reads its rows in respond(), but was passed row=" + row);
        }

        @Override
        public void respond(ScanResponder responder) {

            responder.table().forEachRowOfBrokerAfter(broker, after, this::take);
            responder.succeed(
                    new PageResponseHeader(responder.revision(), false, full).toFields(),
                    body.build().encode());
        }

        private boolean take(String row, OffsetRow offsets) {
            String key = RowKey.topicAtGroup(row);
            boolean first = positions == 0;
            positions += offsets.size();
            bytes += ResponseRows.bytesMax(key, offsets.size());
            full = !first && (positions > BrokerRowsBody.POSITIONS_MAX || bytes > bytesMax);
            if (full) {
                return false;
            }
            body.row(key, false);
            for (int i = 0; i < offsets.size(); i++) {
                body.position(offsets.queueId(i), offsets.offset(i), offsets.held(i));
            }
            return true;
        }
    }
}
