package io.tidemark.server.handler.lag;

import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.lag.QueueReportBody;
import io.tidemark.core.protocol.lag.ReportQueuesRequestHeader;
import io.tidemark.server.lag.NodeLag;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.request.StoreFailures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles {@code REPORT_QUEUES}: passes a broker's report to {@link NodeLag}. */
public final class ReportQueuesHandler implements RequestHandler {
    /*
     * A master reports its queues every 5 s, for lag and status. It reports within 0.5 s when its topics or groups have changed, because
     * nodes check operators' changes against them. A report is FENCED unless token is current. The node keeps the report in memory and
     * relays it to the other members; nothing enters the Raft log. A report replaces the broker's previous one, unless that has a higher
     * sequence under the same token. It counts for 20 s, and only while its token is current. After that it gives the last known statuses.
     *
     * A body has at most 4 MiB, and at most 500,000 topics, queues, rows, backlogs and details together. A node responds with BUSY if 16
     * MiB of reports are waiting, and with NO_SPACE if its reports would exceed an eighth of its heap.
     */

    private static final Logger LOG = LoggerFactory.getLogger(ReportQueuesHandler.class);

    private final BrokerNames brokers;
    private final NodeLag lag;

    public ReportQueuesHandler(BrokerNames brokers, NodeLag lag) {
        this.brokers = brokers;
        this.lag = lag;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        String broker = NameFields.requireBroker(request.extFields(), brokers);
        ReportQueuesRequestHeader header = ReportQueuesRequestHeader.from(request.extFields());
        QueueReportBody.requireSize(request.body());
        var unused = lag.report(broker, header.token(), header.sequence(), request.body())
                .whenComplete((failure, error) -> {
                    if (error instanceof InvalidFieldException invalid) {
                        exchange.fail(ErrorKind.INVALID_FIELD, String.valueOf(invalid.getMessage()));
                    } else if (error != null) {
                        LOG.error("cannot process the queue report of broker='{}'", broker, error);
                        exchange.fail(ErrorKind.INTERNAL, "internal error, see the node's log");
                    } else if (failure.isPresent()) {
                        StoreFailures.respond(exchange, failure.get());
                    } else {
                        exchange.succeed(ExtFields.EMPTY);
                    }
                });
    }
}
