package io.tidemark.server.handler.rocketmq;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.lag.LagView;
import io.tidemark.server.lag.NodeLag;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.BrokerScope;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableScan;
import io.tidemark.server.scan.TableScans;
import io.tidemark.table.OffsetRow;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Handles request 317: the progress of all groups on the brokers in its {@link BrokerScope}. Ignores {@code isOrder},
 * because Tidemark does not know which topics are ordered.
 */
public final class BrokerConsumeStatsHandler implements RequestHandler {

    private final BrokerNames brokers;
    private final TableScans scans;
    private final String clientAddress;
    private final NodeLag lag;

    /**
     * Creates the handler.
     *
     * @param clientAddress the address advertised to clients
     */
    public BrokerConsumeStatsHandler(BrokerNames brokers, TableScans scans, String clientAddress, NodeLag lag) {
        this.brokers = brokers;
        this.scans = scans;
        this.lag = lag;
        this.clientAddress = clientAddress;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        ExtFields fields = request.extFields();
        scans.submit(exchange, Consistency.from(fields), new GroupsScan(BrokerScope.of(fields, brokers)));
    }

    /** Collects the rows in scope, until their JSON can no longer fit in a frame. */
    private final class GroupsScan implements TableScan {

        private final BrokerScope scope;

        /** By group, then by the row's key. */
        private final SortedMap<String, SortedMap<String, OffsetRow>> groups = new TreeMap<>();

        private long bytes;

        GroupsScan(BrokerScope scope) {
            this.scope = scope;
        }

        @Override
        public void row(String row, OffsetRow offsets) {
            if (bytes > scans.bodyBytesMax() || !scope.covers(row)) {
                return;
            }
            bytes += (long) ConsumeStatsJson.QUEUE_BYTES_MIN * offsets.size();
            groups.computeIfAbsent(RowKey.group(row), group -> new TreeMap<>()).put(row, offsets);
        }

        @Override
        public void respond(ScanResponder responder) {
            if (bytes > responder.bodyBytesMax()) {
                responder.rejectTooLarge();
                return;
            }
            RocketMqJson json = new RocketMqJson(responder.bodyBytesMax()).beginObject();
            json.name("brokerAddr").value(clientAddress);
            json.name("consumeStatsList").beginArray();
            LagView view = lag.view();
            long total = 0;
            for (Map.Entry<String, SortedMap<String, OffsetRow>> group : groups.entrySet()) {
                json.beginObject().name(group.getKey()).beginArray();
                for (Map.Entry<String, OffsetRow> row : group.getValue().entrySet()) {
                    long diff = ConsumeStatsJson.write(json, brokers, view, Map.ofEntries(row));
                    total += Math.min(diff, Long.MAX_VALUE - total);
                }
                json.endArray().endObject();
            }
            json.endArray()
                    .name("totalDiff")
                    .value(total)
                    .name("totalInflightDiff")
                    .value(0);
            responder.succeed(json.endObject().toBytes());
        }
    }
}
