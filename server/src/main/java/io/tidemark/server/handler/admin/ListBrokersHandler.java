package io.tidemark.server.handler.admin;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableScan;
import io.tidemark.server.scan.TableScans;
import io.tidemark.server.verdict.BrokerMembers;
import io.tidemark.table.OffsetRow;

/** Handles {@code LIST_BROKERS}: returns the state of every broker that has a claim. */
public final class ListBrokersHandler implements RequestHandler {

    private final BrokerMembers members;
    private final TableScans scans;

    public ListBrokersHandler(BrokerMembers members, TableScans scans) {
        this.members = members;
        this.scans = scans;
    }

    /** The list can take megabytes, so it runs as a scan. The claims are then at least as new as the scan's table. */
    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        scans.submit(exchange, Consistency.LINEARIZABLE, new TableScan() {
            @Override
            public boolean looksAtEveryRow() {
                return false;
            }

            @Override
            public void row(String row, OffsetRow offsets) {
                throw new IllegalStateException("the list of brokers reads no rows, but was passed row=" + row);
            }

            @Override
            public void respond(ScanResponder responder) {
                responder.succeed(
                        AnswerHeader.success(responder.revision()).toFields(),
                        new BrokerListBody(true, members.states()).encode());
            }
        });
    }
}
